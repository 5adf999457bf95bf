#include "models/base/format.h"
#include "models/base/time_zone.h"
#include "models/ticket/findings.h"
#include "models/ticket/markdown.h"
#include "models/ticket/text.h"

#include <algorithm>

namespace models::ticket {

using namespace Qt::StringLiterals;
using masking::Personal;
using serdes::JsonValue;
using Source = KnownValues::Source;

namespace {

constexpr qsizetype kSentenceLengthMax = 1'000;
constexpr qsizetype kSentencesLengthMax = 5'000;
constexpr qsizetype kCellLengthMax = 120;
constexpr qsizetype kTableLengthMax = 16'000;
constexpr qsizetype kHeaderLengthMax = 1'200;
constexpr qsizetype kPartLengthMax = 4'000;
constexpr qsizetype kFootLengthMax = 600;
constexpr qsizetype kValueLinesMax = 60;
constexpr FieldRole kWording{FieldRole::Use::Wording};

QString nounFor(Personal kind) {
    switch (kind) {
    case Personal::Email:
        return Text::tr("email");
    case Personal::Iban:
        return Text::tr("account");
    case Personal::Card:
        return Text::tr("card");
    case Personal::Phone:
        return Text::tr("phone");
    case Personal::IpAddress:
        return Text::tr("IP address");
    case Personal::Name:
        return Text::tr("name");
    case Personal::Address:
        return Text::tr("address");
    case Personal::BirthDate:
        return Text::tr("birth date");
    case Personal::Identifier:
        return Text::tr("official ID");
    case Personal::Secret:
        return Text::tr("secret");
    case Personal::None:
        break;
    }
    return Text::tr("text");
}

/// "UTC" or "UTC+01:00"
QString zoneAt(qint64 wallMs) {
    const int seconds = zone::at(wallMs).offsetFromUtc();
    const QString hours = QTime(0, 0).addSecs(std::abs(seconds)).toString(u"HH:mm");
    return seconds == 0 ? u"UTC"_s : (seconds > 0 ? u"UTC+"_s : u"UTC-"_s) + hours;
}

QString textOf(const Contents::Part& part) {
    if (part.unreadBytes)
        return Text::tr("(%1 left out, because Samsa cannot read them)").arg(format::bytes(*part.unreadBytes));
    if (part.value.kind == JsonValue::Kind::Text)
        return QString::fromStdString(part.value.text);
    std::string json;
    serdes::appendJson(json, part.value, serdes::JsonWriter::Style::Lines);
    if (!part.value.name.empty() || std::ranges::count(json, '\n') > kValueLinesMax) {
        json.clear();
        serdes::appendJson(json, part.value);
    }
    return QString::fromStdString(json);
}

/// Replaces what is to be removed, and notes for the preview what became of each field.
class Replacer {
public:
    Replacer(const Draft& draft, const Choices& choices, Ticket& ticket)
        : m_draft(draft)
        , m_choices(choices)
        , m_ticket(ticket)
        , m_knowledge{draft.harmless} {
        learn(false);
        learn(true);
    }

    [[nodiscard]] FieldRole roleAt(const QString& id) const { return m_draft.fields.value(id, {kWording}).role; }

    QString replaced(const QString& id, const QString& title, const QString& value, const FieldRole& role) {
        if (value.isEmpty())
            return value;
        auto parts = partsToRemove(value, role, m_knowledge);
        if (const auto choice = m_choices.constFind(id); choice != m_choices.cend()) {
            const Personal kind =
                parts.size() == 1 && parts.first().length == value.size() ? parts.first().kind : Personal::None;
            parts = *choice == Choice::Keep ? QList<masking::PersonalPart>()
                                            : QList<masking::PersonalPart>{{0, value.size(), kind}};
        }
        note({id, title, value,
              parts.isEmpty()                        ? Field::State::Kept
              : parts.first().length == value.size() ? Field::State::Removed
                                                     : Field::State::PartlyRemoved});
        return withPlaceholders(value, parts);
    }

    /// The name of a field stays, unless it is a value that was removed elsewhere.
    QString memberName(const QString& name) {
        const auto kind = m_knowledge.removed.kindOf(name);
        const bool isData = kind && *kind != Personal::None && masking::personalByName(name, {}) == Personal::None;
        return isData ? placeholderFor(name, *kind) : name;
    }

private:
    /// Quotes come last, because they add nothing where the fields have all their words.
    void learn(bool quotes) {
        for (const auto& [id, found] : m_draft.fields.asKeyValueRange()) {
            const auto choice = m_choices.constFind(id);
            if (choice != m_choices.cend() && *choice == Choice::Keep)
                continue;
            for (const auto& removed : found.removed)
                if ((removed.source == Source::Quote) == quotes)
                    m_knowledge.removed.add(removed.value, removed.kind, removed.source);
            if (choice != m_choices.cend() && !quotes)
                for (const auto& value : found.values)
                    m_knowledge.removed.add(value, Personal::None, Source::User);
        }
    }

    QString withPlaceholders(const QString& value, const QList<masking::PersonalPart>& parts) {
        QString text;
        qsizetype done = 0;
        for (const auto& part : parts) {
            text += value.sliced(done, part.begin - done) +
                    placeholderFor(value.sliced(part.begin, part.length), part.kind);
            done = part.begin + part.length;
        }
        return text + value.sliced(done);
    }

    QString placeholderFor(const QString& value, Personal kind) {
        QString& placeholder = m_placeholders[folded(value)];
        if (placeholder.isEmpty()) {
            if (const Personal known = m_knowledge.removed.kindOf(value).value_or(kind); known != Personal::None)
                kind = known;
            placeholder = u"[%1 %2]"_s.arg(nounFor(kind)).arg(++m_counts[kind]);
            m_ticket.placeholders.append(placeholder);
        }
        return placeholder;
    }

    void note(const Field& field) {
        const auto index = m_indexes.constFind(field.id);
        if (index == m_indexes.cend()) {
            m_indexes.insert(field.id, m_ticket.fields.size());
            m_ticket.fields.append(field);
        } else if (auto& noted = m_ticket.fields[*index]; noted.state != field.state) {
            if (noted.state == Field::State::Kept)
                noted.example = field.example;
            noted.state = Field::State::PartlyRemoved;
        }
    }

    const Draft& m_draft;
    const Choices& m_choices;
    Ticket& m_ticket;
    Knowledge m_knowledge;
    QHash<QString, QString> m_placeholders; ///< By the folded value.
    QMap<Personal, int> m_counts;
    QHash<QString, qsizetype> m_indexes; ///< In Ticket::fields.
};

/// A text is always cut after its personal data was replaced, because a piece of a value may not be recognized.
class Writer {
public:
    Writer(const Draft& draft, const Choices& choices)
        : m_draft(draft)
        , m_replacer(draft, choices, m_ticket) {
        const auto& table = draft.evidence.table;
        for (qsizetype i = 0; i < table.columns.size(); ++i) {
            const auto isFilled = [i](const PlainRow& row) { return !row.cells.value(i).text.isEmpty(); };
            if (!table.columns[i].picture && std::ranges::any_of(table.rows, isFilled))
                m_columns.append(i);
        }
    }

    Ticket write(const QString& clusterName, qint64 nowMs) {
        for (const auto& sentence : m_draft.evidence.sentences)
            if (!sentence.isEmpty() && m_ticket.text.size() < kSentencesLengthMax)
                add(paragraph(cutTo(worded(sentence), kSentenceLengthMax)));
        writeTable();
        writeMessages();
        QString foot = Text::tr("Copied from the cluster %1 on %2. Times are in %3 unless they name a zone.")
                           .arg(cutTo(clusterName, kCellLengthMax), format::dateTime(nowMs).first(16), zoneAt(nowMs));
        m_ticket.placeholders.removeIf([this](const QString& each) { return !m_ticket.text.contains(each); });
        if (!m_ticket.placeholders.isEmpty())
            foot +=
                u' ' + Text::tr("Placeholders such as %1 replace personal data.").arg(m_ticket.placeholders.first());
        m_ticket.text += paragraph(foot) + u'\n';
        return m_ticket;
    }

private:
    void add(const QString& block) { m_ticket.text += block + u"\n\n"_s; }

    QString worded(const QString& sentence) {
        return m_replacer.replaced(u"#sentences"_s, Text::tr("Summary"), unescaped(sentence), kWording);
    }

    QStringList cellsOf(const PlainRow& row) {
        const auto& columns = m_draft.evidence.table.columns;
        QStringList cells;
        for (const qsizetype i : std::as_const(m_columns)) {
            const PlainCell cell = row.cells.value(i);
            const QString id = idOf(columns[i]);
            const QString text =
                m_replacer.replaced(id, Text::tr("Column %1").arg(columns[i].title), unescaped(cell.text),
                                    cell.number ? kWording : m_replacer.roleAt(id));
            cells.append(cutTo(text.simplified(), kCellLengthMax));
        }
        return cells;
    }

    void writeTable() {
        const auto& table = m_draft.evidence.table;
        if (table.rows.isEmpty())
            return;
        QList<QStringList> rows(1);
        for (const qsizetype i : std::as_const(m_columns))
            rows.first().append(cutTo(table.columns[i].title.simplified(), kCellLengthMax));
        for (const auto& row : table.rows.mid(0, Ticket::kRowsMax))
            rows.append(cellsOf(row));
        QString text;
        qsizetype written = -1;
        for (const auto& line : aligned(rows)) {
            if (text.size() + line.size() > kTableLengthMax)
                break;
            text += line + u'\n';
            ++written;
        }
        if (written > 0)
            add(fenced(text.chopped(1)));
        if (written < table.rows.size())
            add(Text::tr("The table shows the first %1 of %2 rows.")
                    .arg(format::count(std::max<qsizetype>(written, 0)), format::count(table.rows.size())));
    }

    Contents replaced(Contents contents) {
        const auto scalar = [this](const QStringList& names, JsonValue& value) {
            const QString id = names.join(u'.');
            // visit() renames a person's "name" to decide its role. The user knows it as the message has it.
            const QString title = QString(id).replace(u".person name"_s, u".name"_s);
            const QString was = QString::fromStdString(value.text);
            if (const QString now = m_replacer.replaced(id, title, was, m_replacer.roleAt(id)); now != was) {
                value.kind = JsonValue::Kind::Text;
                value.text = now.toStdString();
            }
        };
        const auto member = [this](const QStringList& parents, std::string& name) {
            const QString was = QString::fromStdString(name);
            const QString parent = parents.join(u'.');
            QString step = stepFor(was);
            const QString now =
                step == kDataStep
                    ? m_replacer.replaced(parent + u".*#"_s, Text::tr("Names in %1").arg(parent), was, kMemberRole)
                    : m_replacer.memberName(was);
            name = now.toStdString();
            return step;
        };
        visit(contents, {scalar, member});
        return contents;
    }

    QString bodyOf(const client::Record& record, const Contents& original) {
        if (record.mask && !record.mask->withheld.isEmpty())
            return Text::tr("(withheld, because it could not be masked)");
        const Contents contents = replaced(original);
        QStringList headers;
        for (const auto& header : contents.headers)
            headers.append(cutTo(u"  %1: %2"_s.arg(QString::fromStdString(header.value.name),
                                                   textOf(header).trimmed().replace(u'\n', u"\n    "_s)),
                                 kHeaderLengthMax));
        QStringList lines{Text::tr("Key: %1").arg(cutTo(textOf(contents.key), kHeaderLengthMax))};
        if (!headers.isEmpty())
            lines << Text::tr("Headers:") << cutTo(headers.join(u'\n'), kPartLengthMax);
        lines << Text::tr("Value: %1").arg(cutTo(textOf(contents.value), kPartLengthMax));
        return lines.join(u'\n');
    }

    QString blockOf(const Message& message, const Contents& contents) {
        const auto& record = message.record;
        QString head =
            Text::tr("%1, partition %2, offset %3").arg(message.topic).arg(record.partition).arg(record.offset);
        if (record.timestampMs >= 0)
            head += u", %1 %2"_s.arg(format::dateTime(record.timestampMs), zoneAt(record.timestampMs));
        if (!message.caption.isEmpty())
            head = u"%1 (%2)"_s.arg(cutTo(worded(message.caption), kSentenceLengthMax), head);
        return paragraph(head) + u"\n\n"_s + fenced(bodyOf(record, contents));
    }

    void writeMessages() {
        const auto& messages = m_draft.evidence.messages;
        qsizetype written = 0;
        for (const auto& contents : m_draft.contents) {
            const QString block = blockOf(messages[written], contents);
            if (m_ticket.text.size() + block.size() > Ticket::kLengthMax - kFootLengthMax)
                break;
            add(block);
            ++written;
        }
        if (written < messages.size())
            add(Text::tr("These are the first %1 of %2 messages.")
                    .arg(format::count(written), format::count(messages.size())));
    }

    const Draft& m_draft;
    Ticket m_ticket;
    Replacer m_replacer;
    QList<qsizetype> m_columns; ///< Those that have any text.
};

} // namespace

Ticket writeTicket(const Draft& draft, const QString& clusterName, qint64 nowMs, const Choices& choices) {
    return Writer(draft, choices).write(clusterName, nowMs);
}

} // namespace models::ticket
