#include "models/state/schema_contrast.h"

#include "models/registry/parsed_schema.h"
#include "models/registry/schema_diff.h"
#include "models/state/schema_text.h"
#include "models/state/text.h"

#include <QJsonDocument>

namespace models::state {
namespace {

using namespace Qt::StringLiterals;

constexpr qsizetype kContrastLinesMax = 10;

QStringList referenceLines(const registry::SchemaDraft& schema) {
    QStringList lines;
    for (const auto& each : schema.references)
        lines.append(Text::tr("%1 is version %2 of %3").arg(each.name, QString::number(each.version), each.subject));
    return lines;
}

/// Each object of a list gets a line, without indentation and commas, so that a new field leaves its neighbours alone.
QString comparableLines(const registry::SchemaDraft& schema) {
    QString text = readableSchema(schema);
    text.replace("[{"_L1, "[\n{"_L1).replace("}, {"_L1, "}\n{"_L1).replace("}]"_L1, "}\n]"_L1);
    QStringList lines;
    for (const auto& line : text.split(u'\n', Qt::SkipEmptyParts))
        lines.append((line.endsWith(u',') ? line.chopped(1) : line).trimmed());
    if (!schema.contract.isEmpty())
        lines.append(QString::fromUtf8(QJsonDocument(schema.contract).toJson(QJsonDocument::Compact)));
    return (lines + referenceLines(schema)).join(u'\n');
}

QString withLines(const Subject& subject, QStringList lines) {
    lines.removeAll(QString());
    if (const auto more = static_cast<int>(lines.size() - kContrastLinesMax); more > 1)
        lines = lines.first(kContrastLinesMax) << Text::tr("%Ln more line(s) differ", nullptr, more);
    lines.prepend(newestVersionText(subject));
    return lines.join(u'\n');
}

} // namespace

QString newestVersionText(const Subject& subject) {
    return Text::tr("%1, version %2").arg(registry::typeText(subject.versions.last().type)).arg(subject.numbers.last());
}

std::pair<QString, QString> contrastNewest(const Subject& left, const Subject& right) {
    QStringList onlyLeft;
    QStringList onlyRight;
    const auto lines =
        registry::sideBySide(comparableLines(left.versions.last()), comparableLines(right.versions.last()));
    for (const auto& line : lines)
        if (line.state != registry::DiffLine::State::Same) {
            onlyLeft.append(line.left);
            onlyRight.append(line.right);
        }
    if (onlyLeft.isEmpty() && !left.versions.last().references.isEmpty())
        onlyLeft.append(Text::tr("A schema that it refers to differs."));
    return {withLines(left, onlyLeft), withLines(right, onlyRight)};
}

} // namespace models::state
