#include "models/diagnosis/watch.h"

#include "models/base/task.h"
#include "models/diagnosis/inquirer.h"
#include "models/diagnosis/text.h"
#include "models/session/observer.h"
#include "models/wire/wire_client.h"

#include <QElapsedTimer>
#include <QScopeGuard>
#include <future>

namespace models::diagnosis {

Result<History> watchGroup(session::Observer& observer, const client::ClientConfig& config, const QString& group,
                           const std::function<void(timeline::GroupRecord&)>& extend,
                           const std::function<bool(const History&, qint64 watchedMs)>& isEnough) {
    using namespace std::chrono_literals;
    constexpr qint64 kFirstAnswersMs = 10'000;
    Inquirer inquirer;
    session::Observation last;
    const auto history = [&] {
        timeline::Timeline extended = *last.timeline;
        if (const auto record = extended.groups.find(group); record != extended.groups.end())
            extend(*record);
        const auto* listed = last.groups->find(group);
        History made = inquirer.historyOf(extended, group, listed);
        if (listed == nullptr && !last.groups->pending && last.brokers->visibility.isLimited())
            made.problem = whyGroupMayBeHidden();
        return made;
    };
    inquirer.setSeesTransactions(wire::WireClient::supportsConfig(config));
    const InquiryClients clients(config);
    const auto endInquiry = qScopeGuard([&clients] { clients.cancel(); });
    std::future<Replies> replies;
    const auto takeReplies = [&](std::chrono::seconds patience) {
        if (replies.valid() && replies.wait_for(patience) == std::future_status::ready)
            inquirer.apply(replies.get());
    };
    QElapsedTimer watched;
    bool isMissing = false;
    TRY(observer.follow(group, [&](const session::Observation& seen) {
        if (!watched.isValid())
            watched.start();
        const auto* found = seen.groups->find(group);
        isMissing = found == nullptr && !seen.groups->pending && seen.groups->completeness.isExact();
        last = seen;
        // The inquiry has its own thread, because a broker that hangs must not leave a gap in the history.
        takeReplies(0s);
        if (const Inquiry inquiry = replies.valid() ? Inquiry() : inquirer.takeInquiry(*seen.timeline, group);
            !inquiry.isEmpty()) {
            const auto promise = std::make_shared<std::promise<Replies>>();
            replies = promise->get_future();
            task::start([=, nowMs = seen.takenMs] { promise->set_value(inquire(clients, inquiry, nowMs)); },
                        task::Lane::Blocking);
        }
        const bool isAwaited = found != nullptr ? found->pending : seen.groups->pending;
        if (isAwaited && watched.elapsed() < kFirstAnswersMs)
            return true;
        return !isMissing && !isEnough(history(), watched.elapsed());
    }));
    if (isMissing)
        return fail(ErrorCode::NotFound, Text::tr("diagnose group %1").arg(group), Text::tr("there is no such group"));
    takeReplies(2s);
    return history();
}

} // namespace models::diagnosis
