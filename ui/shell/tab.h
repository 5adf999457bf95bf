#pragma once
// One tab: its cluster, pages, history, actions and state. It makes a page when that is first shown, so a restored tab
// costs nothing until then. A closed tab stays a valid PageContext, because notices and tasks may still refer to it.

#include "ui/shell/page_registry.h"

#include <QJsonObject>
#include <QPointer>

class QStackedWidget;
class QTimer;

namespace ui::shell {

struct TabLabel {
    QString title;
    QString icon;
    QString note; ///< The work in progress, or the name of the sub-tab.
    bool operator==(const TabLabel&) const = default;
};

class Tab : public QObject, public PageContext {
    Q_OBJECT
public:
    /// What concerns the whole window is passed on to `window`. The pages become children of `stack`.
    Tab(PageContext& window, const PageRegistry& specs, QStackedWidget* stack, QObject* parent);

    void go(const Location& place) override { emit placeWanted(place); }
    void goInNewTab(const Location& place) override { m_window.goInNewTab(place); }
    ActionRegistry& actions() override { return m_actions; }
    void notify(const Notice& notice) override { emit noticePosted(notice); }
    void copy(const QString& text, const QString& what) override { m_window.copy(text, what); }
    QVariant state(const Location& place, const QString& key) const override { return m_window.state(place, key); }
    void setState(const Location& place, const QString& key, const QVariant& value) override;
    QVariant tabState(const QString& key) const override { return m_state.value(key).toVariant(); }
    void setTabState(const QString& key, const QVariant& value) override;
    void addTask(RunningTask task) override { m_window.addTask(std::move(task)); }
    QObject* tickSource() override;
    void onTick(QWidget* receiver, std::function<void()> f) override;

    [[nodiscard]] const QString& cluster() const { return m_cluster; }
    [[nodiscard]] Location location() const;
    /// Null until the tab has been shown.
    [[nodiscard]] Page* page() const { return m_page; }
    [[nodiscard]] const TabLabel& label() const { return m_label; }
    /// The word of any of its pages that has work in progress, such as "draft".
    [[nodiscard]] QString workInProgress() const;

    /// Whether the tab can show `target` without losing work. Only its own page can move it to another cluster.
    [[nodiscard]] bool accepts(const Location& target, bool askedByPage) const;
    /// Where a sub-tab leads: to its page as it was left, unless that showed another topic.
    [[nodiscard]] Location subTabLocation(const PageSpec& spec) const;
    /// Returns false if there is no such page. Without `reopen`, a page that is already at `target` is left alone.
    bool visit(const Location& target, bool reopen);
    /// Makes the page of the current history entry if it does not exist.
    bool load();
    /// The history entry `by` steps away. It is empty if there is none.
    [[nodiscard]] Location historyAt(int by) const { return m_history.value(m_at + by); }
    void step(int by);
    /// Destroys the pages. The tab keeps its history and state, from which load() makes them again.
    void releasePages();
    void forgetState();
    /// Only the current tab of a window that is not minimized ticks.
    void setTicking(bool ticking);

    /// WindowState leaves out the content that may not be stored.
    [[nodiscard]] QJsonObject toJson() const;
    /// Returns false if `json` describes no page that exists.
    bool restore(const QJsonObject& json);
    /// What restore() needs to make a tab at `place`.
    [[nodiscard]] static QJsonObject jsonOf(const Location& place);

signals:
    void placeWanted(const ui::shell::Location& place);
    void noticePosted(const ui::shell::Notice& notice);
    void headerChanged();
    void labelChanged();
    void stateChanged(); ///< toJson() may have changed.
    void pagesReleased();

private:
    bool show(const Location& target, bool reopen);
    void adopt(Page* page, const QString& kind);
    void moveTo(const Location& target);
    void noteLocation();
    void updateLabel();
    [[nodiscard]] QMap<QString, QString> workByKind() const;
    [[nodiscard]] Location lastLocationOf(const QString& kind) const;

    PageContext& m_window;
    const PageRegistry& m_specs;
    QStackedWidget* m_stack;
    ActionRegistry m_actions;
    QTimer* m_tick;
    QString m_cluster;
    QMap<QString, Page*> m_pages; ///< By kind.
    QPointer<Page> m_page;
    QList<Location> m_history;
    int m_at = -1;
    bool m_opening = false; ///< The page shows a place that is not in the history yet.
    QJsonObject m_state;
    QMap<QString, QString> m_savedWork; ///< By kind: the drafts in m_state whose pages have not been made.
    TabLabel m_label;
};

} // namespace ui::shell
