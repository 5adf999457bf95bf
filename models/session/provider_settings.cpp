#include "models/session/provider_settings.h"

#include "models/base/future_then.h"
#include "models/base/task.h"
#include "models/providers/provider_admin.h"
#include "models/providers/provider_admin_settings.h"
#include "models/session/cluster_session.h"

namespace models::session {
namespace {

/// A child of the session that keeps its reader, and with it the reader's connection and recent answers.
struct ReaderHolder : QObject {
    using QObject::QObject;
    ~ReaderHolder() override { reader->cancel(); }
    std::shared_ptr<providers::TopicSettingsReader> reader;
};

std::shared_ptr<providers::TopicSettingsReader> settingsReaderOf(ClusterSession* session) {
    ReaderHolder* holder = nullptr;
    for (auto* child : session->children())
        if (auto* found = dynamic_cast<ReaderHolder*>(child))
            holder = found;
    if (holder == nullptr)
        holder = new ReaderHolder(session);
    if (!holder->reader || holder->reader->config() != session->config().client)
        holder->reader = std::make_shared<providers::TopicSettingsReader>(session->config().client);
    return holder->reader;
}

/// librdkafka's answer leaves out the topics that were refused.
QStringList refusedTopics(QStringList topics, const Result<wire::ConfigsByName>& answer) {
    topics.removeIf([&answer](const QString& topic) {
        if (!answer)
            return answer.error().code != ErrorCode::NotAuthorized;
        const auto found = answer->constFind(topic);
        return found != answer->cend() && (found->has_value() || found->error().code != ErrorCode::NotAuthorized);
    });
    return topics;
}

} // namespace

void withSettings(ClusterSession* session, client::ResourceKind kind, const QStringList& resources,
                  const client::Answer<wire::ConfigsByName>& fromKafka,
                  const std::function<void(const Result<wire::ConfigsByName>&)>& done) {
    task::then(fromKafka, session, [=](const Result<wire::ConfigsByName>& answer) {
        const bool mayAsk =
            kind == client::ResourceKind::Topic && providers::hasProviderAdmin(session->config().client);
        const QStringList refused = mayAsk ? refusedTopics(resources, answer) : QStringList();
        if (refused.isEmpty()) {
            done(answer);
            return;
        }
        const auto ask = [reader = settingsReaderOf(session), refused, answer] {
            auto all = answer.value_or(wire::ConfigsByName());
            for (const auto& topic : refused)
                all.insert(topic, reader->read(topic));
            return Result<wire::ConfigsByName>(all);
        };
        task::run(session, ask, done, task::Lane::Blocking);
    });
}

} // namespace models::session
