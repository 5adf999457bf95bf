#include "models/activity/past_of_watch.h"

#include "models/base/task.h"
#include "models/timeline/past_join.h"

#include <mutex>

namespace models::activity {

struct PastOfWatch::Shared {
    std::mutex mutex; ///< Guards the members below.
    GroupPast past;
    bool isReading = true;
};

PastOfWatch::PastOfWatch(std::shared_ptr<Reconstructor> reconstructor)
    : m_reconstructor(std::move(reconstructor)) {}

PastOfWatch::~PastOfWatch() {
    m_reconstructor->cancel();
}

void PastOfWatch::start(const QString& group, qint64 toMs) {
    m_shared = std::make_shared<Shared>();
    const auto read = [group, toMs, shared = m_shared, reconstructor = m_reconstructor] {
        const auto takePart = [&shared](const GroupPast& part) {
            const std::lock_guard lock(shared->mutex);
            shared->past = part;
        };
        constexpr int kSteps = 60;
        past::Budget budget = past::Budget::ofGroup();
        const auto period = past::Period::rounded(toMs - 15 * series::kMinuteMs, toMs, kSteps);
        const auto result = reconstructor->readGroup({group, period, kWeekMs, takePart}, budget);
        const std::lock_guard lock(shared->mutex);
        if (result)
            shared->past = *result;
        else
            shared->past.whyUnknown = result.error().why;
        shared->isReading = false;
    };
    task::start(read, task::Lane::Blocking);
}

void PastOfWatch::join(timeline::GroupRecord& watched) {
    if (watched.fromMs == 0)
        return;
    if (m_shared == nullptr)
        start(watched.group, watched.resumedMs);
    {
        const std::lock_guard lock(m_shared->mutex);
        m_past = m_shared->past;
        m_isReading = m_shared->isReading;
    }
    timeline::joinPast(watched, m_past.record);
}

} // namespace models::activity
