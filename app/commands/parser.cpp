#include "app/commands/syntax.h"
#include "app/common/empty_values.h"
#include "app/common/text.h"
#include "embedded-broker/base/edit_distance.h"
#include "models/base/moment.h"
#include "models/operations/harm.h"

#include <QFileInfo>
#include <QRegularExpression>
#include <cmath>

namespace app::commands {
namespace {

using namespace Qt::StringLiterals;

/// A lone dash means standard input, "-1" is a number, and "-- " begins a comment in SQL.
bool looksLikeOption(const QByteArray& word) {
    const qsizetype name = word.startsWith("--") ? 2 : 1;
    return word == "--" || (word.size() > name && word[0] == '-' && !QByteArrayView("- \n").contains(word[name]) &&
                            (word[1] < '0' || word[1] > '9'));
}

/// Returns the bytes of "500", "2GB" or "1.5 GiB", or -1.
qint64 bytesOfSize(const QString& text) {
    static const QRegularExpression size(uR"(^(\d+(?:\.\d+)?)? *(?:([kmgtpe])(i?))?b?$)"_s);
    const auto match = size.match(text.trimmed().toLower());
    const qsizetype power = match.hasCaptured(2) ? u"kmgtpe"_s.indexOf(match.captured(2)) + 1 : 0;
    const double bytes = match.captured(1).toDouble() * std::pow(match.captured(3).isEmpty() ? 1000 : 1024, power);
    return match.hasCaptured(1) && bytes < 9e18 ? static_cast<qint64>(std::ceil(bytes)) : -1;
}

/// Returns the value as Parsed keeps it, or what is wrong with it. Operations check their values themselves.
std::expected<QByteArray, QString> checkedValue(const Option& option, const QByteArray& value) {
    const QString& kind = option.valueName;
    const QString text = QString::fromUtf8(value);
    const auto needs = [&option](const QString& what) {
        return std::unexpected(Text::tr("%1 needs %2").arg(option.displayName(), what));
    };
    const auto& choices = option.parameter.choices;
    for (const auto& choice : choices) // rpk writes DescribeConfigs as describe_configs.
        if (QString(choice).remove(u'_').compare(QString(text).remove(u'_'), Qt::CaseInsensitive) == 0)
            return choice.toUtf8();
    if (!kind.isEmpty() && !choices.isEmpty())
        return needs(Text::tr("one of %1").arg(choices.join(u", ")));
    if (kind == u"TIME") {
        const auto moment = models::parseMoment(text);
        if (!moment)
            return needs(Text::tr("a valid time (%1)").arg(moment.error().why).replace(u".)"_s, u")"_s));
        return QByteArray::number(*moment);
    }
    if (kind == u"SIZE") {
        if (bytesOfSize(text) < 0)
            return needs(Text::tr("a size, such as 500kB or 2GiB"));
        return QByteArray::number(bytesOfSize(text));
    }
    bool isInt = false;
    if (kind == u"NUMBER" && (text.toInt(&isInt) < 0 || !isInt))
        return needs(Text::tr("a whole number that is 0 or more"));
    if (kind == u"COUNT" && text.toLongLong() < 1)
        return needs(Text::tr("a whole number that is 1 or more"));
    if (kind == u"PATH" && (!QFileInfo::exists(text) || QFileInfo(text).isDir()))
        return needs(Text::tr("a file that exists"));
    return value;
}

/// In "orders:0,2" and in the regular expression "a{1,2}", commas do not separate values.
QByteArrayList valuesOfList(QByteArray list) {
    if (list.contains(':') || list.contains('{'))
        return {list};
    if (list.startsWith('[') && list.endsWith(']') && list.count('[') == 1 && list.contains(','))
        list = list.sliced(1).chopped(1);
    QByteArrayList values = list.split(',');
    values.removeAll(QByteArray());
    return values.isEmpty() ? QByteArrayList{list} : values;
}

/// What to do instead of an option that other tools have.
QString adviceForOption(const QString& name, const QString& command) {
    const auto isIn = [&name](const QString& names) { return names.split(u' ').contains(name); };
    if (isIn(u"-X --property --producer-property --consumer-property --command-property --user --sasl-mechanism"_s))
        return Text::tr("put client settings and logins in a file, and name it with -F");
    if (isIn(u"--format --output -o"_s) && command != u"search")
        return Text::tr("--json prints JSON");
    if (isIn(u"-K --key-separator"_s))
        return Text::tr("'samsa produce TOPIC -K SEPARATOR' sends lines with keys");
    if (isIn(u"--tail --follow --from-beginning"_s))
        return Text::tr("'samsa consume TOPIC' prints and follows a topic");
    if (name == u"--all-topics")
        return Text::tr("without --topic, it covers all topics");
    return name == u"--zookeeper" ? Text::tr("name a broker with -b HOST:PORT") : QString();
}

/// `state plan` counts, because `state apply --saved` carries out its plan.
bool leadsToChange(const Syntax& syntax) {
    const auto* plan = syntax.named(u"--plan"_s);
    return (plan != nullptr && !plan->isHidden) || syntax.command == u"state plan";
}

constexpr QByteArrayView kAllowPrefix("--allow-");

/// --allow-masked is another spelling of --allow masked.
bool isJoinedAllowance(const QByteArray& word) {
    return word.startsWith(kAllowPrefix) &&
           models::operations::harmNamed(QString::fromUtf8(word.sliced(kAllowPrefix.size())));
}

class WordParser {
public:
    explicit WordParser(const Syntax& syntax)
        : m_syntax(syntax) {}

    void read(const QByteArray& word) {
        if (m_parsed.awaitingValue != nullptr && !isKnownOption(word))
            return readValue(word);
        // A forgotten value must not swallow the next option, which may be --plan.
        reportMissingValue();
        m_parsed.awaitingValue = nullptr;
        const auto* open = std::exchange(m_takingMany, nullptr);
        if (open != nullptr && !looksLikeOption(word) && checkedValue(*open, valuesOfList(word).first())) {
            store(*open, word);
            m_takingMany = open;
        } else if (m_parsed.optionsEnded || !looksLikeOption(word)) {
            m_positionals.append(word);
        } else if (word == "--") {
            m_parsed.optionsEnded = true;
        } else {
            readOption(word);
        }
    }

    Parsed finish() {
        reportMissingValue();
        // These come last, because an option such as --topic may have taken the place of one.
        for (const auto& word : std::as_const(m_positionals))
            readPositional(word);
        (void)nextPositional();
        for (const auto& option : m_syntax.options) {
            const auto& parameter = option.parameter;
            if (parameter.required && parameter.type != Parameter::Type::Secret && parameter.defaultValue.isEmpty() &&
                !isGiven(option))
                report(Text::tr("%1 is required").arg(option.displayName()));
            for (const auto& other : isGiven(option) ? m_syntax.options : QList<Option>()) {
                if (option.excluded.contains(other.parameter.name) && isGiven(other))
                    report(Text::tr("%1 cannot be combined with %2").arg(option.displayName(), other.displayName()));
                if (option.needed == other.parameter.name && !isGiven(other))
                    report(Text::tr("%1 needs %2").arg(option.displayName(), other.displayName()));
            }
        }
        return m_parsed;
    }

private:
    [[nodiscard]] bool isGiven(const Option& option) const {
        return (option.isBuiltIn ? m_parsed.builtIn : m_parsed.own).has(option.parameter.name);
    }

    /// A TEXT to look for may look like any option but --plan. Any value may look like a short alias.
    [[nodiscard]] bool isKnownOption(const QByteArray& word) const {
        const QString name = QString::fromUtf8(word);
        const auto* option = m_syntax.named(name);
        if (m_parsed.awaitingValue->valueName.contains(u"TEXT"))
            return option != nullptr && option->parameter.name == u"plan";
        return word == "--help" || (option != nullptr && (word.startsWith("--") || option->spellings.contains(name)));
    }

    void report(const QString& problem) {
        if (m_parsed.problem.isEmpty())
            m_parsed.problem = problem;
    }

    void reportMissingValue() {
        if (m_parsed.awaitingValue != nullptr && m_spelling == u"-f" && m_syntax.named(u"--follow"_s) != nullptr)
            report(Text::tr("-f needs a template; to follow the topic, use --follow"));
        if (const auto* option = m_parsed.awaitingValue)
            report(option->valueName.contains(u' ')
                       ? Text::tr("%1 needs %2").arg(option->displayName(), option->valueName)
                       : Text::tr("%1 needs a value").arg(option->displayName()));
    }

    /// A command that only reads takes an empty value, and runWords() warns about it.
    [[nodiscard]] bool isRefusedAsEmpty(const Option& option, const QByteArray& value) const {
        const bool hasParts = option.valueName.contains(u' '); // Only the last part of PLACE TEXT WITH may be empty.
        if (!common::isEmptyValue(QString::fromUtf8(value), option.parameter.repeated && !hasParts))
            return false;
        if (common::mayBeEmpty(m_syntax.command, option.parameter.name))
            return hasParts && m_valuesLeft > 1;
        return option.isBuiltIn || leadsToChange(m_syntax);
    }

    void store(const Option& option, const QByteArray& word) {
        const QString& name = option.parameter.name;
        const bool isList = option.isList || (option.parameter.repeated && !option.parameter.choices.isEmpty());
        for (const auto& value : isList ? valuesOfList(word) : QByteArrayList{word}) {
            const auto checked = checkedValue(option, value);
            if (isRefusedAsEmpty(option, value))
                report(Text::tr("%1 needs a value, but it is empty").arg(option.displayName()));
            else if (!checked)
                report(checked.error());
            else if (option.parameter.repeated || !isGiven(option))
                (option.isBuiltIn ? m_parsed.builtIn : m_parsed.own).addBytes(name, *checked);
            else if (option.takesValue())
                report(Text::tr("%1 can be given only once").arg(option.displayName()));
        }
    }

    /// A few spellings have two meanings, which their values tell apart.
    [[nodiscard]] const Option* otherMeaning(const QByteArray& value) const {
        static const QRegularExpression setting(uR"(^[a-z]\w*((?:\.[\w-]+)*)=)"_s);
        const QString text = QString::fromUtf8(value);
        if (m_spelling == u"-c" && m_syntax.command == u"consume" && text.toLongLong() > 0) // It is kcat's count.
            return m_syntax.named(u"--limit"_s);
        const bool isSetting = m_spelling == u"--config"
                                   ? setting.match(text).hasMatch() && !QFileInfo::exists(text)
                                   : m_spelling == u"-c" && setting.match(text).capturedLength(1) > 0;
        return isSetting ? m_syntax.named(u"--add-config"_s) : nullptr;
    }

    void readValue(const QByteArray& value) {
        const auto* other = otherMeaning(value);
        const auto& option = other != nullptr ? *other : *m_parsed.awaitingValue;
        store(option, value);
        if (--m_valuesLeft == 0)
            m_parsed.awaitingValue = nullptr;
        m_takingMany = option.takesMany && !option.spellings.isEmpty() ? &option : nullptr;
    }

    const Option* nextPositional() {
        const auto* option = m_syntax.positional(m_parsed.positionalCount);
        while (option != nullptr && !option->takesMany && isGiven(*option))
            option = m_syntax.positional(++m_parsed.positionalCount);
        return option;
    }

    void readPositional(const QByteArray& word) {
        const auto* option = nextPositional();
        if (option == nullptr)
            return report(Text::tr("there are too many arguments"));
        const auto* tag = option->isBuiltIn ? m_syntax.named(u"--tag"_s) : nullptr;
        const qsizetype at = tag != nullptr ? word.indexOf('@') : -1; // NAME@TAG
        store(*option, at < 0 ? word : word.first(at));
        if (at >= 0)
            store(*tag, word.sliced(at + 1));
    }

    /// "--name", "--name=value", "-c", "-cvalue", "-c=value", or flags that share a dash: "-qy"
    void readOption(const QByteArray& word) {
        const bool isLong = word.startsWith("--");
        const qsizetype nameEnd = isLong ? word.indexOf('=') : 2;
        const bool hasValue = nameEnd > 0 && nameEnd < word.size();
        const bool hasSign = hasValue && word[nameEnd] == '=' && (isLong || word.size() > 3);
        const QByteArray value = hasValue ? word.sliced(nameEnd + (hasSign ? 1 : 0)) : "true"_ba;
        m_spelling = QString::fromUtf8(hasValue ? word.left(nameEnd) : word);
        const auto* option = m_syntax.named(m_spelling);
        if (word == "-h" || word == "--help") {
            m_parsed.wantsHelp = true;
        } else if (option == nullptr && isJoinedAllowance(word)) {
            readOption("--allow=" + word.sliced(kAllowPrefix.size()));
        } else if (option == nullptr) {
            reportUnknown(m_spelling);
        } else if (option->takesValue()) {
            m_parsed.awaitingValue = option;
            m_valuesLeft = option->valueName.count(u' ') + 1;
            if (hasValue)
                readValue(value);
        } else if (hasValue && !hasSign && value[0] != '-' && word.size() < kSharedDashMax) {
            store(*option, "true");
            readOption('-' + value);
        } else if (QByteArrayList{"true", "yes", "on", "1"}.contains(value.toLower())) {
            store(*option, "true");
        } else if (!QByteArrayList{"false", "no", "off", "0"}.contains(value.toLower())) {
            report(Text::tr("%1 takes no value").arg(m_spelling));
        }
    }

    void reportUnknown(const QString& name) {
        if (const auto* file = m_syntax.named(name + u"-file"_s);
            file != nullptr && file->parameter.type == Parameter::Type::Secret) {
            report(Text::tr("other users can see arguments, so they never hold secrets; use %1-file PATH, or %1-file - "
                            "for standard input")
                       .arg(name));
            return;
        }
        QStringList known;
        for (const auto& option : m_syntax.options)
            known += option.spellings;
        QString advice = adviceForOption(name, m_syntax.command);
        if (const QString similar = name.startsWith(u"--") ? closest(name, known) : QString();
            !similar.isEmpty() && advice.isEmpty())
            advice = Text::tr("did you mean %1?").arg(similar);
        report(advice.isEmpty() ? Text::tr("unknown option %1").arg(name)
                                : Text::tr("unknown option %1 (%2)").arg(name, advice));
    }

    static constexpr qsizetype kSharedDashMax = 300; ///< It limits the recursion over the letters of one word.

    const Syntax& m_syntax;
    Parsed m_parsed;
    QByteArrayList m_positionals;
    QString m_spelling; ///< How the last option was written.
    qsizetype m_valuesLeft = 0;
    const Option* m_takingMany = nullptr; ///< The option to which the next word may be one more value.
};

} // namespace

Parsed parse(const Syntax& syntax, const QByteArrayList& words) {
    WordParser parser(syntax);
    for (const auto& word : words)
        parser.read(word);
    return parser.finish();
}

QString closest(const QString& typed, const QStringList& candidates) {
    const QString word = typed.toLower();
    QString best;
    qsizetype bestDistance = word.size() <= 4 ? 2 : 3;
    for (const auto& candidate : candidates) {
        const bool isAbbreviation = word.size() >= 3 && candidate.startsWith(word);
        if (const qsizetype distance = isAbbreviation ? 1 : broker::editDistance(word, candidate);
            distance < bestDistance) {
            best = candidate;
            bestDistance = distance;
        }
    }
    return best;
}

} // namespace app::commands
