#include "models/changes/name_patterns.h"

#include "models/base/names.h"
#include "models/changes/cluster_reads.h"
#include "models/changes/text.h"
#include "models/wire/admin_client.h"

namespace models::changes {

bool hasStreamsSuffix(const QString& name) {
    return name.endsWith(u"-changelog") || name.endsWith(u"-repartition");
}

Result<QStringList> expandPatterns(const QStringList& words, const std::function<Result<QStringList>()>& list) {
    QStringList known;
    if (std::ranges::any_of(words, hasWildcards))
        known = TRY(list());
    QStringList names;
    for (const auto& word : words) {
        if (!hasWildcards(word) || known.contains(word)) {
            names.append(word);
            continue;
        }
        QStringList matches = known;
        matches.removeIf([&word](const QString& name) { return !matchesGlob(word, name); });
        if (matches.isEmpty())
            return fail(ErrorCode::NotFound, word, Text::tr("this pattern matches nothing"));
        names += matches;
    }
    names.removeDuplicates();
    return names;
}

Result<QStringList> topicsNamed(operations::Context& context, const QStringList& words) {
    QStringList names;
    for (const auto& word : words) {
        const auto list = [&]() -> Result<QStringList> {
            const auto metadata = TRY(metadataOf(context));
            QStringList candidates;
            for (const auto& topic : metadata.topics)
                if (!topic.internal && !isInternalTopic(topic.name) &&
                    (!hasStreamsSuffix(topic.name) || hasStreamsSuffix(word)))
                    candidates.append(topic.name);
            return candidates;
        };
        const auto matches = expandPatterns({word}, list);
        if (!matches && matches.error().code == ErrorCode::NotFound)
            return fail(ErrorCode::NotFound, word,
                        Text::tr("no topic matches, and patterns leave out internal topics"));
        names += TRY(matches);
    }
    names.removeDuplicates();
    return names;
}

Result<QStringList> groupsNamed(operations::Context& context, const QStringList& words) {
    return expandPatterns(words, [&context]() -> Result<QStringList> {
        auto* admin = TRY(context.backend<wire::AdminClient>());
        const auto groups = TRY(admin->groups());
        QStringList ids;
        for (const auto& group : groups)
            ids.append(group.id);
        return ids;
    });
}

} // namespace models::changes
