#pragma once
// Takes the ticked dead letters from their plan through the run to its outcomes. It has no widgets, because the page
// shows it as a card or as a dialog, whichever fits the window. Use it on the interface thread.

#include "models/replay/edits.h"
#include "ui/deadletters/ticks.h"
#include "ui/sending/replay_task.h"
#include "ui/sending/replay_tools.h"

class QTimer;

namespace ui::deadletters {

struct Repair {
    QString name = {}; ///< It is empty unless the repair is saved.
    QList<models::replay::Edit> edits = {};
    bool operator==(const Repair&) const = default;
};

struct ResendChoices {
    Repair repair = {};
    bool includesSent = false;  ///< Messages that were already sent again go once more.
    bool includesNewer = false; ///< Messages go although their keys have newer values.
    bool keepsTimestamps = models::replay::CopyOptions().keepTimestamps;
    bool withoutTransactions = false;
    int messagesPerSecond = 0;
    bool operator==(const ResendChoices&) const = default;
};

class Resending : public QObject {
    Q_OBJECT
public:
    static constexpr int kTrialMessages = 10;
    enum class Stage { Closed, Planning, Planned, Refused, Running, Ended };

    Resending(shell::PageContext& context, const sending::Endpoint& cluster,
              std::shared_ptr<models::store::Database> database, QObject* parent);
    ~Resending() override;

    /// Plans to send these letters of the dead-letter topic. While a run of that topic lasts, it shows that run.
    void open(const QString& topic, const Ranges& letters);
    /// A plan follows the new letters at once, and a result stays until replan().
    void setLetters(const Ranges& letters);
    void choose(const ResendChoices& choices);
    void replan();
    /// Each run is one of the window's tasks.
    void close();

    /// The caller has asked the user about each of the plan's harms.
    void send();
    void tryFirst();
    void stop();
    /// Asks again what became of the messages that the last run has sent.
    void readOutcomes();

    /// The order with these edits, as it is planned and previewed.
    [[nodiscard]] models::replay::Order orderWith(const QList<models::replay::Edit>& edits) const;
    [[nodiscard]] shell::PageContext& context() const { return m_context; }
    [[nodiscard]] const sending::Endpoint& cluster() const { return m_cluster; }
    [[nodiscard]] const std::shared_ptr<models::store::Database>& database() const { return m_database; }
    [[nodiscard]] Stage stage() const { return m_stage; }
    [[nodiscard]] qint64 letterCount() const { return models::replay::offsetCountOf(m_letters); }
    [[nodiscard]] const ResendChoices& choices() const { return m_choices; }
    /// The last plan, or why there is none. While the next one is being made, it is outdated.
    [[nodiscard]] const std::expected<models::operations::Plan, QString>& plan() const { return m_plan; }
    /// What planning found. It is empty if planning failed before it had read the letters.
    [[nodiscard]] const QList<models::replay::Prepared>& parts() const { return m_parts; }
    [[nodiscard]] models::deadletters::LetterPlan letters() const;
    /// The run, in the stages Running and Ended.
    [[nodiscard]] const sending::ReplayTask* task() const { return m_task.get(); }
    /// Whether the letters belong to a run that is at work or can be continued.
    [[nodiscard]] bool hasUnfinishedRun() const;
    /// It is empty until the outcomes of the run have been asked for.
    [[nodiscard]] const std::optional<models::Result<models::deadletters::RunOutcomes>>& outcomes() const {
        return m_outcomes;
    }

signals:
    void changed();
    /// A run has ended. `letters` are those that it has sent or left out, and are empty unless it has finished.
    void ended(const QString& topic, const Ranges& letters);

private:
    void enter(Stage stage);
    void dropPlanning();
    void requestPlan(qint64 limit, const std::function<void()>& planned);
    [[nodiscard]] Ranges leftOutByPlan() const;
    void takeEnd();

    shell::PageContext& m_context;
    const sending::Endpoint m_cluster;
    const std::shared_ptr<models::store::Database> m_database;
    QTimer* m_delay;
    Stage m_stage = Stage::Closed;
    QString m_topic;
    Ranges m_letters;
    Ranges m_leftOut; ///< The letters that the plan of the last run has left out.
    ResendChoices m_choices;
    std::shared_ptr<models::replay::ReplayContext> m_planning; ///< The plan of any other context is dropped.
    std::expected<models::operations::Plan, QString> m_plan = std::unexpected(QString());
    QList<models::replay::Prepared> m_parts;
    std::shared_ptr<sending::ReplayTask> m_task;
    std::optional<models::Result<models::deadletters::RunOutcomes>> m_outcomes;
    bool m_isReadingOutcomes = false;
    bool m_needsOutcomes = false; ///< They were asked for while an earlier question was under way.
};

} // namespace ui::deadletters
