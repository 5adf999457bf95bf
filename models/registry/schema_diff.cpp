#include "models/registry/schema_diff.h"

#include "models/serdes/json_reader.h"

#include <dtl/dtl.hpp>

namespace models::registry {
namespace {

/// Puts the lines that were removed beside those that were added in their place.
void appendBeside(QList<DiffLine>& lines, const QStringList& removed, const QStringList& added) {
    using State = DiffLine::State;
    for (qsizetype i = 0; i < std::max(removed.size(), added.size()); ++i) {
        const State state = i >= added.size() ? State::Removed : i >= removed.size() ? State::Added : State::Changed;
        lines.append({state, removed.value(i), added.value(i)});
    }
}

} // namespace

QString readable(const SchemaDraft& schema) {
    if (const auto json = serdes::prettyJson(schema.text))
        return *json;
    return serdes::safeText(QString::fromUtf8(schema.text).trimmed(), true);
}

QList<DiffLine> sideBySide(const QString& left, const QString& right) {
    const QStringList before = left.split(u'\n'), after = right.split(u'\n');
    dtl::Diff<QString> diff({before.begin(), before.end()}, {after.begin(), after.end()});
    diff.compose();
    QList<DiffLine> lines;
    QStringList removed, added;
    for (const auto& [line, edit] : diff.getSes().getSequence()) {
        if (edit.type == dtl::SES_COMMON) {
            appendBeside(lines, std::exchange(removed, {}), std::exchange(added, {}));
            lines.append({DiffLine::State::Same, line, line});
        } else {
            (edit.type == dtl::SES_DELETE ? removed : added).append(line);
        }
    }
    appendBeside(lines, removed, added);
    return lines;
}

} // namespace models::registry
