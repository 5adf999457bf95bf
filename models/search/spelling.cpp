#include "models/search/spelling.h"

#include "models/serdes/connect_json.h"

namespace models::search {
namespace {

using namespace Qt::StringLiterals;

constexpr qsizetype kNamesCollectedMax = 1000;

/// Collects the names of a key's or a value's fields. The first element of a list stands for the others.
class NameCollector final : public serdes::Sink {
public:
    explicit NameCollector(const QString& root)
        : m_steps{root} {}
    QStringList names;

    bool field(std::string_view name) override {
        if (names.size() == kNamesCollectedMax)
            return false;
        m_steps.last() = serdes::memberStep(QString::fromUtf8(QByteArrayView(name)));
        names.append(m_steps.join(QString()));
        return true;
    }
    bool element(std::size_t index) override {
        m_steps.last() = u"[*]"_s;
        return index == 0;
    }
    void open(bool, const serdes::ValueSpan&) override { m_steps.append(QString()); }
    void close(qsizetype) override { m_steps.removeLast(); }
    void leaf(const serdes::Leaf&, const serdes::ValueSpan&) override {}
    void restart() override {
        m_steps.resize(1);
        names.clear();
    }

private:
    QStringList m_steps;
};

QStringList namesIn(const wire::RawRecord& record, Operand::Kind place, const Decoders& decoders) {
    std::vector<serdes::HeaderView> headers;
    wire::HeaderCursor cursor(record);
    for (serdes::HeaderView header; cursor.next(header.name, header.value);)
        headers.push_back(header);
    if (place == Operand::Kind::Header) {
        QStringList names;
        for (const auto& header : headers)
            names.append(
                serdes::toText({serdes::FieldName::Part::Headers, {PathStep{.name = std::string(header.name)}}}));
        return names;
    }
    const bool ofKey = place == Operand::Kind::Key;
    const serdes::Part part{ofKey ? record.key : record.value, ofKey, headers, record.key};
    NameCollector collector(ofKey ? u"key"_s : u"value"_s);
    serdes::Decoder::Outcome out;
    if (decoders)
        out = (ofKey ? decoders.key : decoders.value)->tell(part, collector, serdes::SchemaSource::Wait::Yes, nullptr);
    if (!out.isTold() && !part.bytes.empty())
        serdes::walkJson(part.bytes.substr(static_cast<std::size_t>(out.begin)), collector);
    return collector.names;
}

QString lettersAndDigitsOf(const QString& name) {
    return name.toLower().removeIf([](QChar c) { return !c.isLetterOrNumber(); });
}

} // namespace

bool isTypoOf(const QString& typed, const QString& name) {
    QString a = typed.toLower(), b = name.toLower();
    while (!a.isEmpty() && !b.isEmpty() && a.back() == b.back()) {
        a.chop(1);
        b.chop(1);
    }
    const auto [inA, inB] = std::ranges::mismatch(std::as_const(a), std::as_const(b));
    const QStringView restA(inA, a.cend()), restB(inB, b.cend());
    const bool isSwapped = restA.size() == 2 && restB.size() == 2 && restA[0] == restB[1] && restA[1] == restB[0];
    return typed.size() > 2 && (isSwapped || std::max(restA.size(), restB.size()) == 1);
}

QString similarName(const QString& typed, Operand::Kind place, const wire::RawRecord& record,
                    const Decoders& decoders) {
    const QString wanted = lettersAndDigitsOf(typed);
    QString nearly;
    for (const auto& name : namesIn(record, place, decoders)) {
        // Protobuf's Any keeps the fields of its message under `value`.
        const bool lacksOnlyValue = QString(name).replace(u".value."_s, u"."_s) == typed;
        if (lettersAndDigitsOf(name) == wanted || lacksOnlyValue)
            return name;
        if (nearly.isEmpty() && isTypoOf(wanted, lettersAndDigitsOf(name)))
            nearly = name;
    }
    return nearly;
}

} // namespace models::search
