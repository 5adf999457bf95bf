#include "models/compaction/compaction_analysis.h"

#include "models/base/task.h"

#include <QDateTime>

namespace models::compaction {

CompactionAnalysis::CompactionAnalysis(JobRunner* jobs, QObject* parent)
    : QObject(parent)
    , m_jobs(jobs) {}

CompactionAnalysis::~CompactionAnalysis() {
    if (m_job)
        m_job->cancel();
}

void CompactionAnalysis::clear() {
    stop();
    ++m_measuring;
    ++m_asked;
    m_survey.reset();
    m_preview = {};
    m_state = State::Idle;
    emit stateChanged();
    emit forecastChanged();
}

void CompactionAnalysis::measure(const client::ClientConfig& config, const QString& topic, const SurveyOptions& options,
                                 const QString& clusterKey) {
    stop();
    const quint64 number = ++m_measuring;
    m_state = State::Measuring;
    m_job = m_jobs->start<TopicSurvey>(
        tr("Read the keys of %1").arg(topic),
        [config, topic, options, clusterKey](JobControl& control) {
            return surveyTopic(config, topic, withLocalStorage(options, clusterKey), control);
        },
        this,
        [this, number](Result<TopicSurvey> outcome) {
            if (number != m_measuring)
                return;
            if (outcome) {
                take(std::move(*outcome));
                return;
            }
            m_error = outcome.error();
            const bool stopped = m_error.code == ErrorCode::Cancelled;
            m_state = !stopped ? State::Failed : m_survey ? State::Ready : State::Idle;
            emit stateChanged();
        });
    connect(m_job, &Job::changed, this, &CompactionAnalysis::progressed);
    emit stateChanged();
}

void CompactionAnalysis::stop() {
    if (m_job)
        m_job->cancel();
}

void CompactionAnalysis::take(TopicSurvey survey) {
    m_survey = std::make_shared<const TopicSurvey>(std::move(survey));
    m_state = State::Ready;
    emit stateChanged();
    ++m_asked;
    updateEstimate();
}

double CompactionAnalysis::progress() const {
    return !m_job || m_job->total() <= 0 ? 0 : static_cast<double>(m_job->done()) / static_cast<double>(m_job->total());
}

QString CompactionAnalysis::progressText() const {
    return m_job ? m_job->detail() : QString();
}

void CompactionAnalysis::ask(const CleanupSettings& inForce, const CleanupSettings& wanted) {
    m_inForce = inForce;
    m_wanted = wanted;
    ++m_asked;
    updateEstimate();
}

void CompactionAnalysis::updateEstimate() {
    if (!m_survey) {
        m_preview = previewCleanup(nullptr, m_inForce, m_wanted, 0);
        emit forecastChanged();
    }
    if (!m_survey || m_estimating)
        return;
    m_estimating = true;
    task::run(
        this,
        [survey = m_survey, inForce = m_inForce, wanted = m_wanted] {
            return previewCleanup(survey.get(), inForce, wanted, QDateTime::currentMSecsSinceEpoch());
        },
        [this, number = m_asked](const CleanupPreview& preview) {
            m_estimating = false;
            if (number != m_asked) { // The question has changed meanwhile.
                updateEstimate();
                return;
            }
            m_preview = preview;
            emit forecastChanged();
        });
}

} // namespace models::compaction
