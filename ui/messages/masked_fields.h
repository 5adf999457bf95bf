#pragma once
// Which fields of a topic are masked, for the views that mark them. The masking itself happens where messages are read.

#include "models/client/kafka_types.h"
#include "models/masking/masks.h"

namespace ui::messages {

struct MaskedFields {
    QList<models::masking::Rule> rules = {};

    /// Whether a rule masks the field at `path`, or a group that contains it.
    [[nodiscard]] bool covers(const QStringList& path) const {
        return std::ranges::any_of(rules, [&](const auto& rule) { return models::masking::covers(rule.field, path); });
    }
    /// Whether masking changed the key or any field of it.
    [[nodiscard]] static bool touchesKey(const models::client::Record& record) {
        return record.mask && (!record.mask->withheld.isEmpty() ||
                               std::ranges::any_of(record.mask->fields,
                                                   [](const QString& field) { return field.startsWith(u"key"); }));
    }
    [[nodiscard]] static bool isMasked(const models::client::Record& record, const QStringList& path) {
        return record.mask && std::ranges::any_of(record.mask->fields, [&](const QString& field) {
                   return models::masking::covers(field, path);
               });
    }
    /// Whether the field's value on screen is not the original, so that nothing can be searched by it.
    [[nodiscard]] static bool hides(const models::client::Record& record, const QStringList& path) {
        return isMasked(record, path) || (path == QStringList{QStringLiteral("key")} && touchesKey(record));
    }
    /// What is shown for a masked field. A pseudonym and the last four characters are useful, but a constant such as 0
    /// would be taken for the value.
    [[nodiscard]] QString shown(const QStringList& path, const QString& substitute) const {
        using models::masking::Method;
        for (auto rule = rules.crbegin(); rule != rules.crend(); ++rule)
            if (models::masking::covers(rule->field, path))
                return rule->method == Method::Pseudonym || rule->method == Method::LastFour ? substitute : dots();
        return dots();
    }
    [[nodiscard]] static QString dots() { return {12, QChar(0x2022)}; }
};

} // namespace ui::messages
