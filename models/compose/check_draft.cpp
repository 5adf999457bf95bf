// checkDraft() of editing.h. The encoder finds each fault, and the schema's outline helps to word and to fix it.
#include "models/base/format.h"
#include "models/compose/composer.h"
#include "models/compose/text.h"
#include "models/serdes/encoder.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace models::compose {
namespace {

using serdes::JsonValue;
using serdes::OutlineType;
using serdes::ValueFault;

constexpr qint64 kCheckedMessages = 20;
constexpr int kProbesMax = 200;
constexpr int kFaultsMax = 10;
constexpr qsizetype kNamesListedMax = 12;

/// "A, B or C"
QString listOfChoices(const QStringList& names) {
    if (names.size() > kNamesListedMax)
        return names.first(kNamesListedMax).join(u", ") + u", \u2026"_s;
    return names.size() < 2 ? names.value(0)
                            : Text::tr("%1 or %2").arg(names.first(names.size() - 1).join(u", "), names.last());
}

QString jsonOfValue(const JsonValue& value) {
    std::string json;
    serdes::appendJson(json, value);
    return QString::fromStdString(json);
}

/// Turns the faults of one key or value into problems.
class FaultExplainer {
public:
    FaultExplainer(Problem::Place place, const QString& text, const MessageTemplate& filled, const PartWriter& writer)
        : m_place(place)
        , m_text(text.toUtf8())
        , m_tree(filled.tree())
        , m_writer(writer)
        , m_generator(writer.outline.get()) {}

    /// An encoder stops at the first fault. So each one is repaired in a copy, and the encoder looks for the next.
    QList<Problem> explain(ValueFault fault, bool findsMore) {
        QList<Problem> problems;
        for (int i = 0; i < kFaultsMax; ++i) {
            const Spot spot = locate(fault);
            const Problem problem = describe(fault, spot);
            problems.append(problem);
            std::string ignored;
            auto next = findsMore && repair(fault, spot) ? m_writer.encoder->write(m_tree, ignored) : std::nullopt;
            if (!next || next->location == fault.location ||
                (next->location.size() > fault.location.size() &&
                 std::equal(fault.location.begin(), fault.location.end(), next->location.begin())))
                break;
            fault = std::move(*next);
        }
        std::ranges::stable_sort(problems, {}, &Problem::begin);
        return problems;
    }

private:
    struct Spot {
        JsonValue* node = nullptr; ///< The deepest value on the way to the fault.
        JsonValue* parent = nullptr;
        const JsonValue* written = nullptr; ///< The deepest one that has a position in the text.
        int type = -1, parentType = -1;
        std::size_t steps = 0; ///< How many steps of the fault's location lead to `node`.
    };

    Spot locate(const ValueFault& fault) {
        const auto* outline = m_writer.outline.get();
        Spot spot{&m_tree, nullptr, &m_tree, outline != nullptr ? outline->root : -1};
        for (const auto& step : fault.location) {
            auto* child = spot.node->child(step);
            if (child == nullptr)
                break;
            spot.parentType =
                std::exchange(spot.type, outline != nullptr ? outline->typeOfChild(spot.type, step, spot.node) : -1);
            spot.parent = std::exchange(spot.node, child);
            if (child->begin >= 0 && !isPlaceholder(*spot.written))
                spot.written = child;
            ++spot.steps;
        }
        return spot;
    }

    [[nodiscard]] QByteArray sourceOf(const JsonValue& value) const {
        return m_text.mid(value.begin, value.end - value.begin);
    }
    [[nodiscard]] bool isPlaceholder(const JsonValue& value) const {
        const QByteArray start = m_text.mid(value.begin, 3);
        return start.startsWith("{{") || start == "\"{{";
    }
    [[nodiscard]] std::vector<int> alternativesOf(int type) const {
        return m_writer.outline ? m_writer.outline->alternatives(type) : std::vector<int>();
    }
    [[nodiscard]] TextFix fixAt(const QString& title, qsizetype begin, qsizetype end,
                                const QString& replacement) const {
        const Problem range = problemAt(m_place, m_text, begin, end);
        return {title, range.begin, range.end, replacement};
    }

    Problem describe(const ValueFault& fault, const Spot& spot) {
        const auto& written = *spot.written;
        const bool isExact = spot.written == spot.node && spot.steps == fault.location.size();
        const bool isUnknown = fault.kind == ValueFault::Kind::Unknown && isExact && written.nameBegin >= 0;
        const qsizetype end = written.isGroup() && !isPlaceholder(written) ? written.begin + 1 : written.end;
        Problem problem = isUnknown ? problemAt(m_place, m_text, written.nameBegin, written.nameEnd)
                                    : problemAt(m_place, m_text, written.begin, end);
        problem.text = fault.text;
        if (isUnknown)
            explainUnknown(spot, problem);
        else if (fault.kind == ValueFault::Kind::Missing && spot.written == spot.node && !isPlaceholder(written) &&
                 spot.steps + 1 == fault.location.size() && written.kind == JsonValue::Kind::Object)
            offerMissing(fault.location.back(), spot, problem);
        else if (fault.kind == ValueFault::Kind::Wrong && isExact && !written.isGroup())
            explainWrong(spot, problem);
        else if (spot.written != spot.node && sourceOf(written).contains("{{any}}"))
            problem.advice = Text::tr("Samsa cannot make up a value that meets this rule. Write that field yourself.");
        problem.text = serdes::safeText(problem.text);
        problem.advice = serdes::safeText(problem.advice);
        return problem;
    }

    void explainUnknown(const Spot& spot, Problem& problem) {
        QStringList unused;
        for (const int each : alternativesOf(spot.parentType))
            for (const auto& field : m_writer.outline->at(each).fields)
                if (spot.parent->find(field.name) == nullptr)
                    unused.append(QString::fromStdString(field.name));
        m_rename = closestName(QString::fromStdString(spot.node->name), unused).toStdString();
        if (!m_rename.empty())
            problem.fix = TextFix{Text::tr("Change to %1").arg(QString::fromStdString(m_rename)), problem.begin,
                                  problem.end, jsonOfValue(JsonValue::string(m_rename))};
    }

    void offerMissing(const std::string& name, const Spot& spot, Problem& problem) const {
        const auto& object = *spot.node;
        const auto last = std::ranges::max_element(object.children, {}, &JsonValue::end);
        const bool isEmpty = last == object.children.end() || last->end < 0;
        const qsizetype at = isEmpty ? object.begin + 1 : last->end;
        QString separator;
        if (!isEmpty) {
            const qsizetype lineStart = m_text.lastIndexOf('\n', last->nameBegin) + 1;
            const QByteArray indent = m_text.mid(lineStart, last->nameBegin - lineStart);
            separator = indent.trimmed().isEmpty() ? u",\n%1"_s.arg(QString::fromUtf8(indent)) : u", "_s;
        }
        problem.fix = fixAt(Text::tr("Add %1").arg(QString::fromStdString(name)), at, at,
                            separator + jsonOfValue(JsonValue::string(name)) + u": {{any}}"_s);
    }

    void explainWrong(const Spot& spot, Problem& problem) const {
        const int sole = m_writer.outline ? m_writer.outline->soleAlternative(spot.type) : -1;
        if (sole < 0)
            return;
        const auto& type = m_writer.outline->at(sole);
        const auto& value = *spot.node;
        const QString given = QString::fromStdString(value.text);
        const bool isText = value.kind == JsonValue::Kind::Text;
        JsonValue unquoted;
        QString replacement;
        if (type.kind == OutlineType::Kind::Enum && isText) {
            explainSymbol(type, value, problem);
        } else if (type.kind == OutlineType::Kind::Text && value.kind == JsonValue::Kind::Number) {
            replacement = u"\"%1\""_s.arg(given);
        } else if (isText && serdes::readJson(given.toUtf8(), &unquoted)) {
            const bool wantsNumber = type.kind == OutlineType::Kind::Integer || type.kind == OutlineType::Kind::Number;
            if ((wantsNumber && unquoted.kind == JsonValue::Kind::Number) ||
                (type.kind == OutlineType::Kind::Bool && unquoted.kind == JsonValue::Kind::Bool))
                replacement = given;
        }
        if (!replacement.isEmpty() && !sourceOf(value).contains("{{"))
            problem.fix = TextFix{Text::tr("Change to %1").arg(replacement), problem.begin, problem.end, replacement};
    }

    void explainSymbol(const OutlineType& type, const JsonValue& value, Problem& problem) const {
        QStringList symbols;
        for (const auto& symbol : type.symbols) {
            if (symbol.kind != JsonValue::Kind::Text || symbol.text == value.text)
                return;
            symbols.append(QString::fromStdString(symbol.text));
        }
        const QString given = QString::fromStdString(value.text);
        const QString shown = given.isEmpty() ? u"\"\""_s : given.left(60);
        const QString name = QString::fromStdString(type.label).section(u'.', -1);
        problem.text = name.isEmpty()                               ? Text::tr("%1 is not allowed here.").arg(shown)
                       : u"AEIO"_s.contains(name.front().toUpper()) ? Text::tr("%1 is not an %2.").arg(shown, name)
                                                                    : Text::tr("%1 is not a %2.").arg(shown, name);
        problem.advice = Text::tr("Use %1.").arg(listOfChoices(symbols));
        const QString similar = closestName(given, symbols);
        if (similar.isEmpty())
            return;
        const QString title = Text::tr("Change to %1").arg(similar);
        const QString source = QString::fromUtf8(sourceOf(value));
        const QRegularExpression choice(uR"((?<=\s)%1(?=\s|\}\}))"_s.arg(QRegularExpression::escape(given)));
        if (!source.contains(u"{{"))
            problem.fix =
                TextFix{title, problem.begin, problem.end, jsonOfValue(JsonValue::string(similar.toStdString()))};
        else if (const auto match = choice.match(source); match.hasMatch())
            problem.fix =
                TextFix{title, problem.begin + match.capturedStart(), problem.begin + match.capturedEnd(), similar};
    }

    bool repair(const ValueFault& fault, const Spot& spot) {
        const bool isMissing = fault.kind == ValueFault::Kind::Missing;
        if (spot.steps + (isMissing ? 1 : 0) != fault.location.size() || fault.location.empty())
            return false;
        if (fault.kind == ValueFault::Kind::Unknown) {
            if (m_rename.empty())
                spot.parent->children.erase(spot.parent->children.begin() + (spot.node - spot.parent->children.data()));
            else
                spot.node->name = std::exchange(m_rename, {});
            return true;
        }
        const std::string& name = fault.location.back();
        const int type = isMissing ? m_writer.outline->typeOfChild(spot.type, name, spot.node) : spot.type;
        if (type < 0)
            return false;
        auto& value = isMissing ? spot.node->children.emplace_back(JsonValue().named(name)) : *spot.node;
        value.children.clear();
        Filling filling;
        m_generator.fill(m_generator.prepare(type, {name}), filling, value);
        return true;
    }

    const Problem::Place m_place;
    const QByteArray m_text;
    JsonValue m_tree;
    const PartWriter& m_writer;
    ValueGenerator m_generator;
    std::string m_rename; ///< What the last unknown field was probably meant to be.
};

QList<Problem> checkOptions(const Draft& draft, const sending::TopicProfile& profile) {
    QList<Problem> problems;
    const auto refuse = [&problems](bool isWrong, const QString& why, Problem::Place place = Problem::Place::Options) {
        if (isWrong)
            problems.append({.place = place, .text = why});
    };
    refuse(draft.count < 1 || draft.count > kCountMax,
           Text::tr("The count must be between 1 and %1.").arg(format::count(kCountMax)));
    refuse(draft.rate < 0, Text::tr("The rate cannot be negative."));
    refuse(draft.skip < 0, Text::tr("The number of messages to skip cannot be negative."));
    refuse(draft.timestampMs == 0, Text::tr("A timestamp of 0 cannot be sent. Choose a later time."));
    const QString lacksPartition = profile.whyLacksPartition(draft.partition), needsKeys = profile.whyNeedsKeys();
    refuse(!lacksPartition.isEmpty(), lacksPartition);
    refuse(!needsKeys.isEmpty() && draft.key.format == PartFormat::Null, needsKeys, Problem::Place::Key);
    return problems;
}

QList<Problem> checkMessages(const Draft& draft, const Destination& destination, Composer& composer) {
    int probes = 2;
    for (const bool ofKey : {false, true})
        if (const auto* text = composer.textOf(ofKey))
            probes = std::clamp(text->choicesMax(), probes, kProbesMax);
    const bool varies = draft.value.text.contains(u"{{") || draft.key.text.contains(u"{{");
    const qint64 count = std::clamp<qint64>(draft.count, 1, kCountMax);
    QList<std::pair<qint64, int>> trials{{0, -1}};
    for (qint64 number = 1; varies && number < std::min(count, kCheckedMessages); ++number)
        trials.append({number, -1});
    for (int probe = 0; varies && probe < probes; ++probe)
        trials.append({count - 1, probe});
    client::Record record;
    for (const auto& [number, probe] : std::as_const(trials)) {
        const auto failed = composer.compose(number, record, probe);
        if (!failed)
            continue;
        const auto place = failed->ofKey ? Problem::Place::Key : Problem::Place::Value;
        const auto& part = draft.part(failed->ofKey);
        const auto* text = composer.textOf(failed->ofKey);
        if (text == nullptr)
            return {{.place = place, .text = serdes::safeText(failed->fault.text)}};
        return FaultExplainer(place, part.text, *text, destination.part(failed->ofKey))
            .explain(failed->fault, part.format == PartFormat::Schema);
    }
    return {};
}

QList<Problem> warningsFor(const Draft& draft, const Destination& destination, const Composer& composer) {
    QList<Problem> warnings;
    for (const bool ofKey : {false, true}) {
        const auto place = ofKey ? Problem::Place::Key : Problem::Place::Value;
        const auto* text = composer.textOf(ofKey);
        if (text != nullptr && text->jsonError())
            warnings.append(problemOf(place, draft.part(ofKey).text.toUtf8(), *text->jsonError()));
        const QString& subject = destination.profile.part(ofKey).subject;
        if (draft.part(ofKey).format == PartFormat::Text && !subject.isEmpty())
            warnings.append(
                {.place = place,
                 .text = (ofKey ? Text::tr("The keys of %1 have a schema, so its consumers may fail on plain text.")
                                : Text::tr("%1 has a schema, so its consumers may fail on plain text."))
                             .arg(draft.topic),
                 .advice = Text::tr("Choose the subject %1.").arg(subject)});
    }
    if (!composer.unchecked().isEmpty())
        warnings.append({.text = composer.unchecked()});
    for (auto& warning : warnings)
        warning.isWarning = true;
    return warnings;
}

} // namespace

QList<Problem> checkDraft(const Draft& draft, const Destination& destination) {
    Composer composer(draft, destination);
    QList<Problem> problems = composer.problems();
    if (problems.isEmpty())
        problems = checkMessages(draft, destination, composer);
    return problems + checkOptions(draft, destination.profile) + warningsFor(draft, destination, composer);
}

} // namespace models::compose
