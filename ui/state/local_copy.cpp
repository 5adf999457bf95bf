#include "ui/state/local_copy.h"

#include "models/base/task.h"
#include "models/state/apply_state.h"
#include "ui/shell/error_text.h"

#include <QClipboard>
#include <QDeadlineTimer>
#include <QGuiApplication>
#include <QTimer>
#include <algorithm>

namespace ui::state {
namespace {

using namespace std::chrono_literals;

constexpr int kLocalBrokersMax = 3;

class StateCopy : public QObject {
    Q_DECLARE_TR_FUNCTIONS(StateCopy)
public:
    StateCopy(const models::state::ClusterState& state, QString sourceName, models::changes::ChangeService* target)
        : QObject(target)
        , m_change{state, {.fit = true}}
        , m_sourceName(std::move(sourceName))
        , m_targetName(target->clusterName())
        , m_target(target) {
        connect(&m_wait, &QTimer::timeout, this, &StateCopy::planWhenConnected);
        m_wait.start(100ms);
    }
    /// If the cluster is removed first, the task ends without an outcome.
    ~StateCopy() override { m_progress->finished = true; }

    [[nodiscard]] shell::RunningTask task() const {
        return {m_target->clusterKey(), tr("Giving %1 the state of %2").arg(m_targetName, m_sourceName),
                [progress = m_progress] { return *progress; }};
    }

private:
    void planWhenConnected() {
        if (m_target->refusal() && !m_deadline.hasExpired())
            return;
        m_wait.stop();
        // The plan's warnings also have those of its steps, such as one for each topic with a single replica.
        models::task::run(
            this,
            [cluster = m_target->queryContext(), change = m_change]() mutable {
                return models::state::findDrift(cluster, change.state, change.options);
            },
            [this](const models::Result<models::state::Drift>& drift) {
                if (!drift)
                    return fail(drift.error());
                m_adaptations = drift->notes;
                planAndApply();
            },
            models::task::Lane::Blocking);
    }

    void planAndApply() {
        m_target->plan(m_change, this, [this](const models::Result<models::operations::Plan>& plan) {
            if (!plan)
                return plan.error().code == models::ErrorCode::NothingToDo ? succeed() : fail(plan.error());
            m_target->apply(*plan, this, [this](const models::Result<models::changes::Applied>& applied) {
                applied ? succeed() : fail(applied.error());
            });
        });
    }

    void succeed() {
        QStringList sentences{tr("%1 now has the state of %2, without messages.").arg(m_targetName, m_sourceName)};
        for (const auto& gap : std::as_const(m_change.state.gaps))
            sentences.append(gap.text);
        sentences += m_adaptations;
        sentences.removeDuplicates();
        if (sentences.size() == 1)
            return finish({sentences.first(), theme::Tone::Good});
        // A notice has only one line.
        finish({sentences.join(u' '), theme::Tone::Warn, tr("Copy"),
                [text = sentences.join(u'\n')] { QGuiApplication::clipboard()->setText(text); }});
    }

    void fail(const models::Error& error) {
        finish({tr("%1 is running, but did not get the whole state of %2. %3")
                    .arg(m_targetName, m_sourceName, shell::failureSentence(error)),
                theme::Tone::Bad});
    }

    void finish(const shell::Notice& outcome) {
        m_progress->outcome = outcome;
        m_progress->finished = true;
        deleteLater();
    }

    models::state::ApplyState m_change;
    QString m_sourceName;
    QString m_targetName;
    models::changes::ChangeService* m_target;
    QStringList m_adaptations;
    QTimer m_wait;
    QDeadlineTimer m_deadline{60s};
    std::shared_ptr<shell::TaskProgress> m_progress = std::make_shared<shell::TaskProgress>();
};

} // namespace

models::localcluster::StartOptions localClusterFor(const models::state::ClusterState& state,
                                                   const QString& sourceName) {
    models::localcluster::StartOptions options;
    options.name = sourceName + QStringLiteral("-local");
    int replicas = 1;
    for (const auto& topic : state.topics.value_or(QMap<QString, models::state::Topic>()))
        replicas = std::max(replicas, topic.replicas);
    options.brokers = std::min(replicas, kLocalBrokersMax);
    options.secure = state.acls && !state.acls->isEmpty();
    options.registry = state.schemas.has_value();
    return options;
}

shell::RunningTask copyState(const models::state::ClusterState& state, const QString& sourceName,
                             models::changes::ChangeService* target) {
    return (new StateCopy(state, sourceName, target))->task();
}

} // namespace ui::state
