#include "ui/deadletters/letter_feed.h"

#include "models/base/failure_names.h"
#include "models/base/format.h"
#include "models/session/cluster_session.h"
#include "ui/messages/latest.h"

#include <QCoreApplication>
#include <QTimer>
#include <QWidget>

namespace ui::deadletters {

using models::deadletters::Depth;
using models::deadletters::Failures;

namespace {
constexpr int kCheckIntervalMs = 1500;
constexpr int kUnknownIntervalMs = 15'000; ///< An outcome may never become known, so it is checked less often.
/// The pause after a reading is this many times as long as the reading, so that a large topic is not read constantly.
constexpr int kPausePerReading = 5;
} // namespace

LetterFeed::LetterFeed(models::session::ClusterSession* session, models::JobRunner* jobs,
                       std::shared_ptr<models::store::Database> database, QWidget* page)
    : QObject(page)
    , m_session(session)
    , m_jobs(jobs)
    , m_database(std::move(database))
    , m_page(page)
    , m_timer(new QTimer(this)) {
    m_timer->setSingleShot(true);
    connect(m_timer, &QTimer::timeout, this, &LetterFeed::check);
}

LetterFeed::~LetterFeed() {
    if (m_job)
        m_job->cancel();
}

void LetterFeed::clear() {
    ++m_reading;
    if (m_job)
        m_job->cancel();
    m_timer->stop();
    m_activity = Activity::Idle;
    m_source = {};
    m_listing = std::make_shared<const Listing>();
    m_error.reset();
    m_readMs = 0;
    emit changed();
}

LetterFeed::Work LetterFeed::begin(Activity activity, const Told& told) {
    m_timer->stop();
    m_activity = activity;
    m_isOutdated = false;
    m_marks = topicMarks();
    m_elapsed.start();
    return [config = m_session->config().client, database = m_database, source = m_source, depth = m_depth,
            told](models::JobControl& control) -> models::Result<ListingPtr> {
        auto found = TRY(models::deadletters::readFailures(config, database.get(), source, depth, control, told));
        return messages::destroyOnWorker(Listing(std::move(found)));
    };
}

LetterFeed::Told LetterFeed::progressOf(quint64 reading) {
    return [self = QPointer(this), reading](const Failures& found) {
        QMetaObject::invokeMethod(
            QCoreApplication::instance(),
            [self, reading, listing = messages::destroyOnWorker(Listing(found))] {
                if (!self || self->m_reading != reading || !self->isReading())
                    return;
                self->m_listing = listing;
                emit self->changed();
            },
            Qt::QueuedConnection);
    };
}

void LetterFeed::read(const models::deadletters::LetterSource& source, Depth depth) {
    const quint64 reading = ++m_reading;
    if (m_job)
        m_job->cancel();
    m_source = source;
    m_depth = depth;
    m_error.reset();
    m_job =
        m_jobs->start<ListingPtr>(tr("Read the dead letters in %1").arg(source.topic),
                                  begin(Activity::Reading, hasRead() ? Told() : progressOf(reading)), this,
                                  [this, reading](const models::Result<ListingPtr>& found) { take(reading, found); });
    emit changed();
}

void LetterFeed::refresh() {
    m_isOutdated = true;
    if (m_activity == Activity::Idle && hasRead())
        check();
}

void LetterFeed::take(quint64 reading, const models::Result<ListingPtr>& found) {
    if (reading != m_reading)
        return;
    m_activity = Activity::Idle;
    m_error = found ? std::nullopt : std::optional(found.error());
    if (found) {
        m_listing = *found;
        m_readMs = QDateTime::currentMSecsSinceEpoch();
    }
    if (hasRead())
        m_timer->start(
            m_isOutdated ? 0 : std::max(kCheckIntervalMs, kPausePerReading * static_cast<int>(m_elapsed.elapsed())));
    emit changed();
}

void LetterFeed::check() {
    m_timer->start(kCheckIntervalMs);
    if (!m_page->isVisible() || m_session->state() != models::session::SessionState::Connected)
        return;
    m_session->lookAtTopic(m_source.topic);
    if (!m_isOutdated && !mayHaveChanged())
        return;
    const quint64 reading = ++m_reading;
    models::task::run(
        this,
        [work = begin(Activity::Refreshing, {})] {
            models::JobControl control;
            return work(control);
        },
        [this, reading](const models::Result<ListingPtr>& found) { take(reading, found); },
        models::task::Lane::Blocking);
}

bool LetterFeed::mayHaveChanged() const {
    const Failures& failures = m_listing->failures;
    if (failures.read.sampled && failures.read.count == 0) // It is an ordinary topic, whose end moves all the time.
        return false;
    const bool rechecksUnknown = failures.counts.unknown > 0 && m_elapsed.hasExpired(kUnknownIntervalMs);
    return m_error || rechecksUnknown || failures.counts.waiting > 0 || topicMarks() != m_marks;
}

QList<qint64> LetterFeed::topicMarks() const {
    QList<qint64> marks;
    const auto topics = m_session->topics();
    for (const QString& name : {m_source.topic, models::kResendRecordTopic.toString()})
        if (const auto* topic = topics ? topics->find(name) : nullptr)
            for (const auto& partition : topic->partitions)
                marks << partition.begin << partition.end << (partition.offline() ? 1 : 0);
    return marks;
}

models::Certainty LetterFeed::certainty() const {
    const auto& letters = m_listing->failures.read;
    if (m_error)
        return hasRead() ? models::Certainty::stale(m_readMs, m_error->why) : models::Certainty::atLeast(m_error->why);
    const auto& unread = letters.unread;
    if (!unread.isEmpty()) {
        const QString first =
            tr("partition %1 of %2 could not be read (%3)").arg(unread.firstKey()).arg(m_source.topic, unread.first());
        return models::Certainty::atLeast(
            unread.size() == 1 ? first
                               : tr("%1, nor could %2 more").arg(first, models::format::count(unread.size() - 1)));
    }
    if (letters.count > letters.letters.size())
        return models::Certainty::atLeast(
            tr("only the first %1 of %2 dead letters are listed")
                .arg(models::format::count(letters.letters.size()), models::format::count(letters.count)));
    return {};
}

} // namespace ui::deadletters
