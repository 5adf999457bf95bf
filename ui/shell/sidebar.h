#pragma once
// The sidebar: the switcher of clusters, Find anything, the current cluster's entries and topics, and a foot. It shows
// values that app/ fills from its services.

#include "ui/shell/page_registry.h"
#include "ui/shell/problem.h"
#include "ui/shell/topic_memory.h"

class QListView;
class QMenu;
class QVBoxLayout;

namespace ui::shell {

struct SidebarEntry {
    Location location;
    QString title; ///< "Topics"
    QString count; ///< "14", may be empty
    Section section = Section::Data;
    QString icon = {};
    bool countWarns = false;
    QString countDoubt = {};
    bool operator==(const SidebarEntry&) const = default;
};
struct SidebarCluster {
    QString key;
    QString name;
    QString note; ///< "3 brokers", "stopped", "production", "certificate expired"
    theme::Tone tone = theme::Tone::Good;
    bool off = false; ///< It is stopped or not connected.
    bool production = false;
    QString stateText;            ///< For tooltips and screen readers: "2 of 3 brokers are up".
    QList<SidebarEntry> places;   ///< A new tab of the cluster shows the first.
    QString summary = {};         ///< Below its name in the switcher: "Production, 6 brokers".
    QString lockIcon = {};        ///< "lock" or "unlock" for a protected cluster.
    QList<Problem> problems = {}; ///< The first of `places` counts them all.
    bool isConnected = false;
    bool operator==(const SidebarCluster&) const = default;

    /// Whether it is production, and its name does not say so.
    [[nodiscard]] bool needsProductionNote() const;
    /// "shop · production", or only the name.
    [[nodiscard]] QString nameWithRole() const;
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
    /// The switcher offers the actions of `additions`, and the field below it runs `find`.
    Sidebar(const PageRegistry& pages, WindowState& state, const QList<QAction*>& additions, QAction* find,
            QWidget* parent);
    void setSections(const QList<SidebarSection>& sections);
    [[nodiscard]] const QList<SidebarSection>& sections() const { return m_sections; }
    /// Null if there is none. It is valid until the next setSections().
    [[nodiscard]] const SidebarCluster* cluster(const QString& key) const;
    /// Shows the place's cluster, highlights the row of the place, and remembers its topic as a recent one.
    void setCurrent(const Location& place);
    /// Reads the pins, the topics and the foot again.
    void refresh();
    /// These four are about the current cluster. A topic counts as existing until the cluster's topics are known.
    [[nodiscard]] bool hasTopic(const QString& topic) const;
    [[nodiscard]] bool isPinned(const QString& topic) const;
    void togglePin(const QString& topic);
    [[nodiscard]] QStringList listedTopics() const;
    [[nodiscard]] QWidget* list() const;
    /// `fill` adds a cluster's commands to a menu.
    void setClusterMenu(std::function<void(QMenu* menu, const QString& key)> fill) { m_fillMenu = std::move(fill); }
    void setTopicSource(TopicSource source) { m_topicSource = std::move(source); }
    void setFootActions(FootActions source) { m_footSource = std::move(source); }
    /// The most recently used come first. Only those of the current cluster are shown, and only a few.
    void setSaved(const QList<SidebarEntry>& entries);

signals:
    void chosen(const ui::shell::Location& place);
    void clusterChosen(const QString& key);
    void pinsChanged();

protected:
    void paintEvent(QPaintEvent* event) override;
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    class Model;
    class Delegate;
    class Switcher;
    [[nodiscard]] QList<SidebarCluster> allClusters() const;
    void refreshSwitcher();
    void fillFoot();
    [[nodiscard]] int roomBeside(const SidebarCluster& cluster) const;
    void showRowMenu(const QPoint& position);
    void showSwitcher();
    void choose(const QModelIndex& index);
    void showClusterMenu(const QString& key, const QPoint& globalPosition);
    [[nodiscard]] QMenu* newMenu(const QString& name);

    const PageRegistry& m_pages;
    TopicMemory m_topics;
    QList<QAction*> m_additions;
    Switcher* m_switcher;
    QListView* m_list;
    Model* m_model;
    QList<SidebarSection> m_sections;
    QVBoxLayout* m_foot;
    QList<QPointer<QAction>> m_footActions;
    Location m_here;
    std::function<void(QMenu*, const QString&)> m_fillMenu;
    TopicSource m_topicSource;
    FootActions m_footSource;
    QList<SidebarEntry> m_saved;
};

} // namespace ui::shell
