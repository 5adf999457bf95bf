#include "models/groups/offsets_file.h"

#include "models/changes/cluster_reads.h"
#include "models/groups/text.h"

#include <QRegularExpression>

namespace models::groups {

using namespace Qt::StringLiterals;

namespace {

struct OffsetRow {
    std::optional<QString> group;
    client::TopicPartition partition;
    qint64 offset = 0;
};

/// Matches a row of three or four cells. All of them have the same separator, and only a cell in quotes may contain it.
/// So the groups of digits in 1,200 are never taken for two cells of a row that has a group.
QRegularExpressionMatch matchRow(const QString& line, const QList<QRegularExpression>& patterns) {
    for (const auto& pattern : patterns)
        if (auto match = pattern.match(line); match.hasMatch())
            return match;
    return {};
}

/// One pattern for each separator. They capture the group, the topic, the partition and the offset.
QList<QRegularExpression> rowPatterns(const QString& topic, const QString& partition, const QString& offset) {
    const auto cell = [](const QString& content) { return uR"re((?|"(%1)"|(%1)))re"_s.arg(content); };
    QList<QRegularExpression> patterns;
    for (const auto& sign : {u","_s, u";"_s, uR"(\t)"_s, uR"(\s)"_s}) {
        const QString separator = uR"(\s*%1\s*)"_s.arg(sign);
        const QString group = uR"re(("(?:[^"]|"")*"|[^"%1]+?))re"_s.arg(sign);
        const QString rest = QStringList{cell(topic), cell(partition), cell(offset)}.join(separator);
        patterns.append(QRegularExpression(u"^(?:%1%2)?%3$"_s.arg(group, separator, rest),
                                           QRegularExpression::CaseInsensitiveOption));
    }
    return patterns;
}

QString unquoted(const QString& cell) {
    const bool isQuoted = cell.size() >= 2 && cell.startsWith(u'"') && cell.endsWith(u'"');
    return isQuoted ? cell.sliced(1).chopped(1).replace(u"\"\""_s, u"\""_s) : cell;
}

std::optional<OffsetRow> parseOffsetRow(const QString& line) {
    static const auto patterns = rowPatterns(uR"([\w.-]+)"_s, uR"(\d{1,9})"_s, uR"(\d{1,18})"_s);
    const auto match = matchRow(line, patterns);
    if (!match.hasMatch())
        return std::nullopt;
    return OffsetRow{match.hasCaptured(1) ? std::optional(unquoted(match.captured(1))) : std::nullopt,
                     {match.captured(2), match.captured(3).toInt()},
                     match.captured(4).toLongLong()};
}

std::unexpected<Error> badOffsetsFile(const QString& why) {
    return fail(ErrorCode::Invalid, u"--from-file"_s, why);
}

} // namespace

QString offsetsFileText(const QList<client::CommittedOffset>& offsets) {
    QString text;
    for (const auto& each : offsets)
        text += u"%1,%2,%3\n"_s.arg(each.partition.topic).arg(each.partition.partition).arg(each.offset);
    return text;
}

Result<QList<client::CommittedOffset>> parseOffsetsFile(const QString& text, const QString& group) {
    static const QRegularExpression lineBreak(u"\r\n|\r|\n"_s), blank(uR"(^[\s,;]*$)"_s);
    static const auto header = rowPatterns(u"topic"_s, u"partition"_s, u"(?:(?:new|current)[-_ ])?offset"_s);
    QMap<client::TopicPartition, client::CommittedOffset> offsets;
    QStringList otherGroups;
    std::optional<bool> hasGroupColumn; // The first row decides.
    const QStringList lines = text.split(lineBreak);
    for (qsizetype number = 1; number <= lines.size(); ++number) {
        const QString line = lines[number - 1].trimmed();
        if (line.contains(blank) || (!hasGroupColumn && matchRow(line, header).hasMatch()))
            continue;
        const auto row = parseOffsetRow(line);
        if (!row)
            return badOffsetsFile(
                Text::tr("line %1 is not TOPIC,PARTITION,OFFSET with plain digits, such as orders,0,1200").arg(number));
        if (hasGroupColumn && *hasGroupColumn != row->group.has_value())
            return badOffsetsFile(
                Text::tr("line %1 does not have the same columns as the lines before it").arg(number));
        hasGroupColumn = row->group.has_value();
        if (row->group && *row->group != group) {
            otherGroups.append(*row->group);
            continue;
        }
        if (offsets.contains(row->partition) && offsets[row->partition].offset != row->offset)
            return badOffsetsFile(Text::tr("line %1 gives %2 a second offset")
                                      .arg(QString::number(number), client::partitionName(row->partition)));
        offsets.insert(row->partition, {row->partition, row->offset, -1, {}, std::nullopt});
    }
    if (!offsets.isEmpty())
        return offsets.values();
    otherGroups.removeDuplicates();
    return badOffsetsFile(otherGroups.isEmpty()
                              ? Text::tr("the file has no offsets")
                              : Text::tr("the file has no offsets of %1; the groups in its first column are %2")
                                    .arg(group, changes::someOf(otherGroups)));
}

} // namespace models::groups
