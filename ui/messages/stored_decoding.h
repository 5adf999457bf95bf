#pragma once
// Keeps what the user chooses about how a topic is read, so that every page reads it the same way.

#include "models/messages/topic_decoding.h"
#include "models/session/cluster_session.h"
#include "ui/query/chosen_decoding.h"

namespace ui::messages {

/// Opens `decoding` for a topic, with the decoders and the registry that were chosen for it.
inline void openAsStored(models::messages::TopicDecoding& decoding, const QString& topic,
                         const shell::PageContext& context, const models::session::ClusterSession& session) {
    const shell::Location place{session.key(), QStringLiteral("messages"), {}, {}};
    auto config = session.config().client;
    if (const QString registry = context.state(place, ui::query::kRegistryKey).toString();
        session.config().local && !registry.isEmpty())
        config.set(QStringLiteral("schema.registry.url"), registry);
    decoding.open(
        config, topic,
        QJsonDocument::fromJson(context.state(place, ui::query::kDecodingKey + topic).toByteArray()).object());
}

/// Stores each later choice. `context` must outlive `decoding`.
inline void storeChoicesOf(models::messages::TopicDecoding* decoding, shell::PageContext& context,
                           const models::session::ClusterSession& session) {
    using models::messages::TopicDecoding;
    const shell::Location place{session.key(), QStringLiteral("messages"), {}, {}};
    decoding->setRegistryEditable(session.config().local);
    QObject::connect(decoding, &TopicDecoding::registryNamed, decoding,
                     [&context, place](const QString& url) { context.setState(place, ui::query::kRegistryKey, url); });
    QObject::connect(decoding, &TopicDecoding::chosen, decoding, [&context, place, decoding] {
        context.setState(place, ui::query::kDecodingKey + decoding->topic(),
                         QJsonDocument(decoding->kept()).toJson(QJsonDocument::Compact));
    });
}

} // namespace ui::messages
