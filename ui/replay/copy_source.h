#pragma once
// The section Source of a copy: the cluster, its topics, and which of their messages.

#include "ui/replay/copy_form.h"
#include "ui/sending/replay_tools.h"

#include <QWidget>

class QLineEdit;
class QSpinBox;

namespace ui::query {
class QueryBar;
}
namespace ui::widgets {
class ChoiceBox;
class PillLabel;
class PlainLabel;
} // namespace ui::widgets

namespace ui::sending {
class ClusterBox;
}

namespace ui::replay {

class CopySource : public QWidget {
    Q_OBJECT
public:
    CopySource(sending::ReplayTools tools, QWidget* parent);

    /// Emits no signal.
    void load(const CopyForm& form);
    void store(CopyForm& form) const;
    /// Shows what the cluster says now, and connects it if need be. `isTarget`: the messages stay in the cluster.
    void follow(bool isTarget);
    /// Why these messages cannot be planned yet, or an empty text.
    [[nodiscard]] QString problem() const;
    void setFields(const QStringList& fields);

    [[nodiscard]] const QString& cluster() const { return m_cluster; }
    [[nodiscard]] const QStringList& topics() const { return m_topics; }
    [[nodiscard]] const std::optional<models::replay::Selection>& selection() const { return m_selection; }
    [[nodiscard]] QSpinBox* rate() const { return m_rate; }

signals:
    void edited();   ///< The query or the further topics have changed.
    void replaced(); ///< It is about another cluster, first topic or selection now.

private:
    void replace(const QString& cluster, const QString& topic);
    void showTopics();
    void showNotice();

    const sending::ReplayTools m_tools;
    QString m_cluster;
    QStringList m_topics;
    QString m_selectionName;
    std::optional<models::replay::Selection> m_selection;
    bool m_lostFilter = false;
    bool m_isStopped = false;
    QString m_connectRequested; ///< The cluster that was asked to connect. It is asked once.
    QString m_startProblem;
    std::shared_ptr<const models::session::TopicsSnapshot> m_offered;

    sending::ClusterBox* m_clusterBox;
    widgets::ChoiceBox* m_topicBox;
    widgets::ChoiceBox* m_addTopic;
    widgets::PillLabel* m_pill;
    QSpinBox* m_rate;
    QLineEdit* m_distinct;
    query::QueryBar* m_bar;
    QWidget* m_extras; ///< The further topics, the pill and the rate.
    QList<QWidget*> m_topicButtons;
    QWidget* m_notice;
    widgets::PlainLabel* m_noticeText;
    QAction* m_noticeAction;
};

} // namespace ui::replay
