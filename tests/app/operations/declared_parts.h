#pragma once
// What every operation, change and plan must declare, and which of their texts the window shows.

#include "models/base/flag_hints.h"
#include "models/operations/harm.h"
#include "models/operations/operation.h"

#include <algorithm>

namespace tests {

using namespace Qt::StringLiterals;

/// Returns the texts that would still name an option in the window.
inline QStringList namingOptions(QStringList texts) {
    static const QRegularExpression option(u"(?<![\\w.-])--[a-z]"_s);
    texts.removeIf([](const QString& text) { return !models::withoutFlagHints(text).contains(option); });
    return texts;
}

/// All that the window shows of a plan outside its details.
inline QStringList unfoldedTexts(const models::operations::Plan& plan) {
    QStringList texts = plan.losses + plan.lossesWithCopy + plan.warnings + plan.consequences + textsOf(plan.harms);
    texts << plan.title << plan.headline << plan.action << plan.doneText << plan.undoText << plan.copyNote
          << plan.result.text;
    for (const auto& line : plan.lines)
        texts << line.what << line.before << line.after << line.note;
    for (const auto& each : plan.affected)
        texts << each.name << each.effect;
    return texts;
}

inline QStringList missingParts(const models::operations::Operation& operation) {
    QStringList missing;
    if (operation.title.isEmpty())
        missing.append(u"a title"_s);
    if (operation.examples.isEmpty())
        missing.append(u"an example"_s);
    if (bool(operation.query) == bool(operation.change))
        missing.append(u"either a query or a change"_s);
    for (const auto& parameter : operation.parameters)
        if (parameter.help.isEmpty())
            missing.append(u"help for "_s + parameter.name);
    return missing;
}

/// Whether the audit log can name the change, and read it back as it was written.
inline QStringList missingParts(const models::operations::Change& change,
                                const models::operations::Registry& registry) {
    QStringList missing;
    const auto read = registry.changeFromJson(change->toJson());
    if (!read || (*read)->toJson() != change->toJson())
        missing.append(u"JSON that can be read back"_s);
    const auto kinds = change->type().kinds;
    if (std::ranges::none_of(kinds, [&](const models::operations::StoredKind& kind) {
            return kind.name == change->auditKind() && registry.titleOfKind(kind.name) == kind.title;
        }))
        missing.append(u"a title in the audit log"_s);
    return missing;
}

inline QStringList missingParts(const models::operations::Plan& plan) {
    QStringList missing;
    for (const auto& [text, name] :
         {std::pair(plan.title, "title"), std::pair(plan.headline, "headline"), std::pair(plan.action, "action"),
          std::pair(plan.doneText, "doneText"), std::pair(plan.target, "target"), std::pair(plan.undoText, "undoText"),
          std::pair(plan.expectation, "expectation"), std::pair(plan.samsaCommand, "a samsa command")})
        if (text.isEmpty())
            missing.append(QLatin1String(name));
    return missing;
}

} // namespace tests
