#pragma once
// The map of a cluster's clients, brokers and links, with the faults on them. A click on any of these adds a fault
// there. The arrow keys choose one, and Enter does the same.

#include "ui/lab/lab_page.h"

#include <QPainterPath>

namespace models::session {
struct BrokersSnapshot;
}

namespace ui::lab {

/// What the map is drawn from.
struct MapInput {
    QList<models::localcluster::LocalNode> nodes;
    std::shared_ptr<const models::session::BrokersSnapshot> brokers; ///< Null unless it is current.
    QList<models::lab::Client> clients;
    QList<models::lab::Fault> faults;
    QList<int> unheard;
    bool clientsKnown = false;
    qint64 nowMs = 0;
};

struct MapItem {
    enum class Kind { Client, MoreClients, Broker, Link };
    Kind kind = Kind::Link;
    QString key;
    QString title;
    FaultTarget target = {};
    theme::Tone tone = theme::Tone::Neutral;
    QRect box = {};         ///< Of a node.
    QString corner = {};    ///< A broker's port.
    QStringList lines = {}; ///< Below a node's title. A broker's last line has its tone.
    QPainterPath path = {}; ///< Of a link.
    QString label = {};
    bool betweenBrokers = false;
    QList<models::lab::Client> clients = {}; ///< Those that a node represents.
};

/// Places everything for a map of this size. Links come last.
QList<MapItem> layOutMap(const MapInput& input, const QSize& size, const theme::Theme& theme);

class ClusterMap : public QWidget {
    Q_OBJECT
public:
    explicit ClusterMap(QWidget* parent);
    void setInput(MapInput input);
    [[nodiscard]] const QList<MapItem>& items() const { return m_items; }

signals:
    void faultWanted(const ui::lab::FaultTarget& target);
    void trafficWanted(const QString& clientKey, const QString& clientName);

protected:
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    bool event(QEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void mouseReleaseEvent(QMouseEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void contextMenuEvent(QContextMenuEvent* event) override;

private:
    void layOut();
    [[nodiscard]] const MapItem* itemAt(const QPoint& position) const;
    [[nodiscard]] const MapItem* current() const;
    void setCurrent(const MapItem& item);
    void setHovered(const QString& key);
    void activate(const MapItem& item);
    void paintLink(QPainter& painter, const MapItem& link) const;
    void paintNode(QPainter& painter, const MapItem& node) const;

    MapInput m_input;
    QList<MapItem> m_items;
    QString m_current, m_hovered;
    bool m_showsFocus = false; ///< The keyboard is in use.
};

} // namespace ui::lab
