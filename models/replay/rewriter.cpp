#include "models/replay/rewriter.h"

#include "models/client/registry_settings.h"
#include "models/registry/registry.h"
#include "models/serdes/framing.h"

#include <QDateTime>
#include <algorithm>

namespace models::replay {
client::ClientConfig readingConfig(const Order& order) {
    auto config = order.source;
    if (!order.options.registry.isEmpty() && client::registryOf(config).url.isEmpty())
        config.set(QStringLiteral("schema.registry.url"), order.options.registry);
    return config;
}

Result<messages::Decoders> sourceDecoders(const Order& order) {
    const auto& options = order.options;
    for (const auto* choice : {&options.key, &options.value})
        if (!choice->schemaFile.isEmpty())
            if (const auto read = serdes::readSchemaFile(choice->schemaFile, choice->message); !read)
                return fail(ErrorCode::Invalid, choice->schemaFile, read.error().why);
    const auto schemas = registry::Registry::of(readingConfig(order));
    return messages::Decoders{std::make_shared<serdes::Decoder>(options.key, schemas, order.sourceTopic),
                              std::make_shared<serdes::Decoder>(options.value, schemas, order.sourceTopic)};
}

Result<MakeMasker> maskersFor(const Order& order, const masking::Masks& masks) {
    if (!masks.mayApplyTo(order.sourceTopic))
        return MakeMasker();
    const auto decoders = TRY(sourceDecoders(order));
    return MakeMasker([masks, decoders, topic = order.sourceTopic] {
        return std::make_unique<masking::Masker>(masks, topic, decoders.key, decoders.value);
    });
}

masking::Masks appliedMasks(const Order& order) {
    masking::Masks masks{.rules = order.decided.rules, .key = order.sourceMasks.key};
    if (order.maskedLetters != Order::MaskedLetters::Original)
        for (const auto& rule : order.sourceMasks.rules)
            if (!masking::Masks{{rule}}.appliesTo(order.sourceTopic)) // The others are among the decided ones.
                masks.rules.append(rule);
    return masks;
}

Result<std::shared_ptr<masking::Masker>> maskerOfOriginals(const Order& order) {
    masking::Masks shown = order.sourceMasks;
    shown.rules.removeIf([&order](const masking::Rule& rule) {
        return std::ranges::count(order.decided.rules, rule.field, &masking::Rule::field) > 0;
    });
    const auto make = TRY(maskersFor(order, shown));
    return make ? make() : nullptr;
}

Result<std::unique_ptr<Rewriter>> Rewriter::open(const Order& order) {
    auto rewriter = std::make_unique<Rewriter>();
    if (order.edits) {
        const auto hidden = TRY(maskerOfOriginals(order));
        rewriter->m_editor = TRY(Editor::open(*order.edits, order.source, order.sourceTopic, hidden));
    }
    rewriter->m_keepTimestamps = order.options.keepTimestamps;
    rewriter->m_keepHeaders = order.options.keepHeaders;
    return rewriter;
}

std::expected<Editor::EditedRecord, QString> Rewriter::rewrite(const client::Record& record) {
    auto made = m_editor ? m_editor->edit(record) : Editor::EditedRecord{record, {}, -1};
    if (!made)
        return made;
    // What an edit has set stays.
    if (!m_keepTimestamps && (made->record.timestampMs == record.timestampMs || !made->topic.isEmpty()))
        made->record.timestampMs = QDateTime::currentMSecsSinceEpoch();
    if (!m_keepHeaders)
        made->record.headers.removeIf([&record](const client::Header& header) {
            return !serdes::namesSchema(header.name, header.value.value_or(QByteArray())) &&
                   record.headers.contains(header);
        });
    return made;
}

} // namespace models::replay
