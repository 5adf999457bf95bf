#include "models/watch/change_watch.h"

#include "models/base/task.h"
#include "models/operations/context.h"
#include "models/problems/problem_log.h"
#include "models/series/history.h"
#include "models/session/cluster_session.h"
#include "models/timeline/timeline.h"

namespace models::watch {
namespace {

/// Whatever asks for a look during this pause shares the next one.
constexpr qint64 kPauseBetweenLooksMs = 2000;
/// The list of 10,000 partitions is read out of turn at most twice a minute.
constexpr qint64 kTopicsPausePerPartitionMs = 3;

bool hasPassed(const QElapsedTimer& timer, qint64 ms) {
    return !timer.isValid() || timer.elapsed() >= ms;
}

} // namespace

ChangeWatch::ChangeWatch(session::ClusterSession* session, std::shared_ptr<store::Database> profile)
    : m_session(session)
    , m_profile(std::move(profile)) {
    QObject::connect(session->problems(), &problems::ProblemLog::began, this, &ChangeWatch::takeProblem);
}

ChangeWatch::~ChangeWatch() {
    stop();
}

void ChangeWatch::hurry() {
    if (!m_wanted)
        m_wanted.emplace();
}

void ChangeWatch::takeProblem(const problems::Problem& problem) {
    if (!problem.isOpen())
        return;
    inventory::Look look = m_wanted.value_or(inventory::Look());
    look.troubleSinceMs = std::max(look.troubleSinceMs, problem.startMs);
    if (problem.kind == problems::Problem::Kind::Silent)
        look.settingsOf.append(problem.subject);
    if (const auto* group = problem.isOfGroup() ? m_session->timeline()->groupOf(problem.subject) : nullptr)
        for (const auto& progress : group->partitions)
            look.settingsOf.append(progress.partition.topic);
    look.settingsOf.removeDuplicates();
    m_wanted = look;
}

/// The session reads the metadata anyway, and so notices a new or a missing topic first.
bool ChangeWatch::haveTopicsChanged() {
    const auto topics = m_session->topics().data;
    if (!topics || !hasPassed(m_sinceTopics, topics->partitions * kTopicsPausePerPartitionMs))
        return false;
    m_sinceTopics.start();
    size_t hash = 0;
    for (const auto& topic : topics->topics)
        hash = qHashMulti(hash, topic.name, topic.id, topic.partitions.size());
    return std::exchange(m_topicsHash, hash) != hash;
}

void ChangeWatch::poll() {
    const auto history = m_session->history();
    if (history == nullptr || m_session->state() != session::SessionState::Connected ||
        m_session->config().client != m_config) {
        stop();
        m_config = m_session->config().client;
        return;
    }
    if (m_isLooking || !hasPassed(m_sinceLook, kPauseBetweenLooksMs))
        return;
    inventory::Look look = m_wanted.value_or(inventory::Look());
    look.whatIsDue = m_finder == nullptr || hasPassed(m_sinceRoutine, inventory::ChangeFinder::kLookEveryMs);
    look.topics = haveTopicsChanged();
    if (!m_wanted && !look.whatIsDue && !look.topics)
        return;
    if (m_finder == nullptr)
        m_finder = std::make_shared<inventory::ChangeFinder>(
            operations::ClusterInfo{m_session->key(), m_session->name(), m_config}, history->database(), m_profile);
    start(look);
}

void ChangeWatch::start(const inventory::Look& look) {
    m_wanted.reset();
    m_isLooking = true;
    if (look.whatIsDue)
        m_sinceRoutine.start();
    const auto take = [this, finder = std::weak_ptr(m_finder)](const Result<inventory::Changes>& found) {
        if (m_finder == nullptr || finder.lock() != m_finder)
            return;
        m_isLooking = false;
        m_sinceLook.start();
        if (found)
            m_session->setChanges(found->records);
    };
    task::run(this, [finder = m_finder, look] { return finder->look(look); }, take, task::Lane::Blocking);
}

void ChangeWatch::stop() {
    m_isLooking = false;
    if (m_finder == nullptr)
        return;
    m_finder->cancel();
    // The destructors of its clients join their threads.
    task::start([ending = std::exchange(m_finder, nullptr)]() mutable { ending.reset(); }, task::Lane::Blocking);
}

} // namespace models::watch
