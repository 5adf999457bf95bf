#pragma once
// The sidebar: the current tab's cluster on top, its pages in sections, and the other clusters with one line each. It
// shows values that app/ fills from its services.

#include "ui/shell/page_registry.h"
#include "ui/shell/problem.h"

class QListView;
class QMenu;

namespace ui::shell {

struct SidebarEntry {
    Location location;
    QString title; ///< "Topics"
    QString count; ///< "14", may be empty
    Section section = Section::Top;
    QString icon = {};
    bool operator==(const SidebarEntry&) const = default;
};
struct SidebarCluster {
    QString key;
    QString name;
    QString note; ///< "3 brokers", "stopped", "production", "certificate expired"
    theme::Tone tone = theme::Tone::Good;
    bool off = false; ///< It is stopped or not connected.
    bool production = false;
    QString stateText;          ///< For tooltips and screen readers: "2 of 3 brokers are up".
    QList<SidebarEntry> places; ///< A new tab of the cluster shows the first.
    QString summary = {};       ///< Below its name in the switcher: "Production, 6 brokers".
    QString lockIcon = {};      ///< "lock" or "unlock" for a protected cluster.
    QList<Problem> problems = {};
    bool operator==(const SidebarCluster&) const = default;
};
struct SidebarSection {
    QString title; ///< "On this machine"
    QList<SidebarCluster> clusters;
    bool operator==(const SidebarSection&) const = default;
};

/// Returns the topics that the sidebar may list, in the order of `wanted`. It drops deleted ones and may add others.
using TopicSource = std::function<QStringList(const QString& cluster, const QStringList& wanted)>;
/// Returns the actions at the sidebar's foot. Each shows its icon and its text, and data() as a note such as "2 of 5".
using FootActions = std::function<QList<QAction*>(const QString& cluster)>;

class Sidebar : public QWidget {
    Q_OBJECT
public:
    /// "Add cluster" offers the actions of `additions`.
    Sidebar(const QList<QAction*>& additions, QWidget* parent);
    void setSections(const QList<SidebarSection>& sections);
    [[nodiscard]] const QList<SidebarSection>& sections() const { return m_sections; }
    /// Null if there is none. It is valid until the next setSections().
    [[nodiscard]] const SidebarCluster* cluster(const QString& key) const;
    /// Shows this cluster's pages and highlights the entry of that kind.
    void setCurrent(const QString& cluster, const QString& kind);
    [[nodiscard]] QWidget* list() const;
    /// `fill` adds a cluster's commands to a menu.
    void setClusterMenu(std::function<void(QMenu* menu, const QString& key)> fill) { m_fillMenu = std::move(fill); }
    void setTopicSource(TopicSource source) { m_topicSource = std::move(source); }
    void setFootActions(FootActions source) { m_footSource = std::move(source); }

signals:
    void chosen(const ui::shell::Location& place);
    void clusterChosen(const QString& key);

protected:
    void paintEvent(QPaintEvent* event) override;
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    class Model;
    class Delegate;
    class Switcher;
    void fill();
    void showSwitcher();
    void choose(const QModelIndex& index);
    void showClusterMenu(const QString& key, const QPoint& globalPosition);
    [[nodiscard]] QMenu* newMenu(const QString& name);

    QList<QAction*> m_additions;
    Switcher* m_switcher;
    QListView* m_list;
    Model* m_model;
    QList<SidebarSection> m_sections;
    QString m_cluster;
    QString m_kind;
    std::function<void(QMenu*, const QString&)> m_fillMenu;
    TopicSource m_topicSource;
    FootActions m_footSource;
};

} // namespace ui::shell
