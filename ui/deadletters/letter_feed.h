#pragma once
// Reads the dead letters of a topic with their outcomes, and keeps them current. Use it on the interface thread.

#include "models/base/certainty.h"
#include "ui/deadletters/dead_letter_tables.h"

#include <QElapsedTimer>
#include <QPointer>

class QTimer;

namespace models::session {
class ClusterSession;
}

namespace ui::deadletters {

class LetterFeed : public QObject {
    Q_OBJECT
public:
    /// The feed refreshes only while `page` is visible. `database` may be null.
    LetterFeed(models::session::ClusterSession* session, models::JobRunner* jobs,
               std::shared_ptr<models::store::Database> database, QWidget* page);
    ~LetterFeed() override;

    /// Reads as a job that the user can see and cancel.
    void read(const models::deadletters::LetterSource& source, models::deadletters::Depth depth);
    /// Reads the same again in the background, as soon as no other reading is under way.
    void refresh();
    void clear();

    /// It is never null. During the first reading, it is what was found so far.
    [[nodiscard]] const ListingPtr& listing() const { return m_listing; }
    [[nodiscard]] const models::deadletters::LetterSource& source() const { return m_source; }
    [[nodiscard]] bool isReading() const { return m_activity == Activity::Reading; }
    /// Whether the listing comes from a reading that has ended.
    [[nodiscard]] bool hasRead() const { return m_readMs > 0; }
    /// Why the last reading failed. The earlier listing stays.
    [[nodiscard]] const std::optional<models::Error>& error() const { return m_error; }
    [[nodiscard]] models::Certainty certainty() const;

signals:
    void changed();

private:
    enum class Activity { Idle, Reading, Refreshing };
    using Told = std::function<void(const models::deadletters::Failures&)>;
    using Work = std::function<models::Result<ListingPtr>(models::JobControl&)>;
    Work begin(Activity activity, const Told& told);
    Told progressOf(quint64 reading);
    void take(quint64 reading, const models::Result<ListingPtr>& found);
    void check();
    [[nodiscard]] bool mayHaveChanged() const;
    /// The numbers differ whenever a dead letter or a resend was written, or a partition has lost or found its leader.
    [[nodiscard]] QList<qint64> topicMarks() const;

    models::session::ClusterSession* m_session;
    models::JobRunner* m_jobs;
    std::shared_ptr<models::store::Database> m_database;
    QWidget* m_page;
    QTimer* m_timer;
    models::deadletters::LetterSource m_source;
    models::deadletters::Depth m_depth = models::deadletters::Depth::Whole;
    ListingPtr m_listing = std::make_shared<const Listing>();
    std::optional<models::Error> m_error;
    QPointer<models::Job> m_job;
    Activity m_activity = Activity::Idle;
    quint64 m_reading = 0; ///< It counts the readings. What an earlier one reports is dropped.
    QElapsedTimer m_elapsed;
    qint64 m_readMs = 0;
    QList<qint64> m_marks; ///< From when the last reading began.
    bool m_isOutdated = false;
};

} // namespace ui::deadletters
