#include "models/topics/setting_guide.h"

#include "embedded-broker/settings/rules.h"
#include "embedded-broker/settings/values.h"
#include "models/base/format.h"
#include "models/base/typed_words.h"
#include "models/topics/typed_number.h"

#include <QCoreApplication>
#include <QRegularExpression>
#include <array>
#include <cmath>
#include <limits>

namespace models::topics {

namespace {

namespace table = broker::settings;
using table::Type;
using table::Unit;

struct SettingGuideText {
    Q_DECLARE_TR_FUNCTIONS(SettingGuide)
};

constexpr qint64 kLargest = std::numeric_limits<qint64>::max();

struct Amount {
    const char* name;
    qint64 factor;
};
// The first of equal factors is the one that is written.
constexpr std::array kDurations{Amount{"ms", 1},           Amount{"s", 1000},           Amount{"sec", 1000},
                                Amount{"min", 60'000},     Amount{"m", 60'000},         Amount{"h", 3'600'000},
                                Amount{"d", 86'400'000},   Amount{"day", 86'400'000},   Amount{"days", 86'400'000},
                                Amount{"w", 604'800'000},  Amount{"week", 604'800'000}, Amount{"weeks", 604'800'000},
                                Amount{"hour", 3'600'000}, Amount{"hours", 3'600'000},  Amount{"minute", 60'000},
                                Amount{"minutes", 60'000}, Amount{"second", 1000},      Amount{"seconds", 1000}};
constexpr std::array kSizes{Amount{"B", 1},           Amount{"KiB", 1LL << 10},    Amount{"MiB", 1LL << 20},
                            Amount{"GiB", 1LL << 30}, Amount{"TiB", 1LL << 40},    Amount{"kB", 1000},
                            Amount{"MB", 1'000'000},  Amount{"GB", 1'000'000'000}, Amount{"TB", 1'000'000'000'000}};

QString text(std::string_view view) {
    return QString::fromUtf8(view.data(), static_cast<qsizetype>(view.size()));
}

/// Null when the table does not have it: a setting of an older or newer Kafka, or of a plugin.
const table::Setting* settingOf(const QString& name) {
    const std::string key = name.toStdString();
    if (const auto* topic = table::find(table::Scope::Topic, key))
        return topic;
    return table::find(table::Scope::Broker, table::withoutListener(key));
}

std::optional<qint64> wholeNumber(const QString& typed) {
    bool ok = false;
    const qint64 number = typed.toLongLong(&ok);
    return ok ? std::optional(number) : std::nullopt;
}

qint64 millisecondsOf(Unit unit) {
    switch (unit) {
    case Unit::Seconds:
        return 1000;
    case Unit::Minutes:
        return 60'000;
    case Unit::Hours:
        return 3'600'000;
    default:
        return 1;
    }
}

SettingKind kindOf(const table::Setting& setting) {
    switch (setting.type) {
    case Type::Boolean:
        return SettingKind::Switch;
    case Type::String:
        return setting.allowed.choices.empty() ? SettingKind::Text : SettingKind::Choice;
    case Type::List:
        return setting.allowed.choices.empty() ? SettingKind::Text : SettingKind::Choices;
    case Type::Class:
    case Type::Password:
        return SettingKind::Text;
    default:
        break;
    }
    switch (setting.unit) {
    case Unit::None:
        return SettingKind::Number;
    case Unit::Bytes:
        return SettingKind::Size;
    case Unit::Share:
        return SettingKind::Share;
    default:
        return SettingKind::Duration;
    }
}

/// Of a name that the table does not have.
SettingGuide guessed(const QString& name) {
    SettingGuide guide;
    const auto ends = [&](const char* ending) { return name.endsWith(QLatin1String(ending)); };
    if (ends(".enable")) {
        guide.kind = SettingKind::Switch;
        guide.choices = {QStringLiteral("true"), QStringLiteral("false")};
    } else if (ends(".ms") || ends(".minutes") || ends(".hours")) {
        guide.kind = SettingKind::Duration;
        guide.unit = ends(".hours") ? 3'600'000 : ends(".minutes") ? 60'000 : 1;
    } else if (ends(".bytes")) {
        guide.kind = SettingKind::Size;
    }
    return guide;
}

std::expected<QString, QString> withUnit(const QString& typed, std::span<const Amount> units, qint64 plainFactor,
                                         const QString& example, const QLocale& locale) {
    static const QRegularExpression form(QStringLiteral("^([0-9](?:.*[0-9])?)\\s*([A-Za-z]*)$"));
    const auto match = form.match(typed);
    const auto number =
        match.hasMatch() ? typedNumber(match.captured(1), locale) : std::unexpected(NumberProblem::None);
    if (!number && number.error() == NumberProblem::Ambiguous) {
        static const QRegularExpression sign(QStringLiteral("[.,]"));
        const QString grouped = QString(match.captured(1)).remove(sign);
        const QString decimal =
            QString::number(QString(match.captured(1)).replace(sign, QStringLiteral(".")).toDouble());
        return std::unexpected(SettingGuideText::tr("\u201c%1\u201d could mean %2 or %3. Enter one of these.")
                                   .arg(match.captured(1), decimal, grouped));
    }
    if (!number)
        return std::unexpected(SettingGuideText::tr("\u201c%1\u201d is not valid. Enter %2.").arg(typed, example));
    const QString word = match.captured(2);
    if (word.isEmpty()) {
        if (const auto whole = number->times(1))
            return QString::number(*whole);
        return std::unexpected(
            SettingGuideText::tr("A value without a unit must be a whole number. Enter %1.").arg(example));
    }
    // As written first (MB is not mb to everyone), then whatever the case.
    const Amount* found = nullptr;
    for (const auto sensitivity : {Qt::CaseSensitive, Qt::CaseInsensitive})
        for (const auto& unit : units)
            if (found == nullptr && word.compare(QLatin1String(unit.name), sensitivity) == 0)
                found = &unit;
    if (found == nullptr)
        return std::unexpected(SettingGuideText::tr("Unknown unit \u201c%1\u201d. Enter %2.").arg(word, example));
    if (const auto whole = number->times(found->factor, plainFactor))
        return QString::number(*whole);
    if (static_cast<double>(number->digits) / std::pow(10.0, number->decimals) *
            (static_cast<double>(found->factor) / static_cast<double>(plainFactor)) >=
        static_cast<double>(kLargest))
        return std::unexpected(SettingGuideText::tr("That number is too large for Kafka."));
    return std::unexpected(
        SettingGuideText::tr("That is not a whole number in this setting's unit. Enter %1.").arg(example));
}

QString inUnit(qint64 number, std::span<const Amount> units) {
    const Amount* best = nullptr;
    for (const auto& unit : units)
        if (number != 0 && unit.factor > 1 && number % unit.factor == 0 &&
            (best == nullptr || unit.factor > best->factor))
            best = &unit;
    return best == nullptr ? QString() : QStringLiteral("%1 %2").arg(number / best->factor).arg(QLatin1String(best->name));
}

/// Empty, or why Kafka would refuse the value: below or above what the table allows.
QString outOfRange(const QString& name, const table::Setting& setting, const QString& value, const QLocale& locale) {
    if (table::readValue(setting, value.toStdString()))
        return {};
    const auto shown = [&](double bound) {
        const QString plain = QString::number(bound, 'f', bound == std::floor(bound) ? 0 : 3);
        return settingShown(name, plain, locale);
    };
    const auto& allowed = setting.allowed;
    const double number = value.toDouble();
    // Before 4.1, Kafka took segments of any size. checkTopicSettings() asks the cluster for its version.
    if (name.endsWith(QLatin1String("segment.bytes")) && number >= 14 && number < allowed.min)
        return {};
    if (number < allowed.min)
        return SettingGuideText::tr("It must be at least %1.").arg(shown(allowed.min));
    if (number > allowed.max)
        return SettingGuideText::tr("It must be at most %1.").arg(shown(allowed.max));
    return SettingGuideText::tr("That number is too large for Kafka.");
}

/// Returns "ms" or "B" if the text is a positive duration or size without a unit, and otherwise nothing.
QString omittedUnit(const QString& name, const QString& typed) {
    static const QRegularExpression letter(QStringLiteral("\\p{L}"));
    const auto guide = settingGuide(name);
    if (typed.contains(letter) || typed.startsWith(u'-') || typed.isEmpty() || wholeNumber(typed) == 0 ||
        typed == guide.noLimit)
        return {};
    if (guide.kind == SettingKind::Size)
        return QStringLiteral("B");
    return guide.kind == SettingKind::Duration && guide.unit == 1 ? QStringLiteral("ms") : QString();
}

} // namespace

std::expected<QString, QString> settingValueWithUnit(const QString& name, const QString& typed, const QLocale& locale) {
    const QString number = typed.trimmed();
    const QString unit = omittedUnit(name, number);
    if (unit.isEmpty())
        return settingValue(name, typed, locale);
    return std::unexpected((unit == u"ms" ? SettingGuideText::tr("Add a unit: %1 d, %1 h, %1 min, %1 s or %1 ms.")
                                          : SettingGuideText::tr("Add a unit: %1 GiB, %1 MiB, %1 KiB or %1 B."))
                               .arg(number));
}

QString settingTypedWithUnit(const QString& name, const QString& value) {
    const QString typed = settingTyped(name, value);
    const QString unit = omittedUnit(name, typed);
    return unit.isEmpty() ? typed : typed + u' ' + unit;
}

QString implausibleValueWarning(const QString& name, const QString& value) {
    constexpr std::array kSmallest{Amount{"retention.ms", 60'000},     Amount{"segment.ms", 1000},
                                   Amount{"log.roll.ms", 1000},        Amount{"max.compaction.lag.ms", 1000},
                                   Amount{"retention.bytes", 100'000}, Amount{"max.message.bytes", 1000},
                                   Amount{"message.max.bytes", 1000},  Amount{"segment.bytes", 1000}};
    const qint64 number = wholeNumber(value).value_or(0);
    for (const auto& [ending, smallest] : kSmallest) {
        // A short local retention loses nothing.
        if (number <= 0 || number >= smallest || !name.endsWith(QLatin1String(ending)) || name.contains(u"local."))
            continue;
        return (name.endsWith(u".ms") ? SettingGuideText::tr("%1 will be only %2. Kafka counts it in milliseconds; "
                                                             "a longer time can be written as 7d or 12h.")
                                      : SettingGuideText::tr("%1 will be only %2. Kafka counts it in bytes; "
                                                             "a larger size can be written as 1GiB or 512MiB."))
            .arg(name, settingShown(name, value));
    }
    return {};
}

bool isSecretSetting(const QString& name) {
    static const QRegularExpression secret(
        QStringLiteral(R"((password|secret|secret\.key|jaas\.config|keystore\.key)$)"));
    const auto* setting = settingOf(name);
    return setting != nullptr ? setting->type == Type::Password : secret.match(name).hasMatch();
}

SettingGuide settingGuide(const QString& name) {
    const auto* setting = settingOf(name);
    if (setting == nullptr)
        return guessed(name);
    SettingGuide guide;
    guide.kind = kindOf(*setting);
    guide.meaning = QCoreApplication::translate("SettingGuide", table::description(*setting).c_str());
    guide.unit = millisecondsOf(setting->unit);
    if (guide.kind == SettingKind::Switch)
        guide.choices = {QStringLiteral("true"), QStringLiteral("false")};
    else
        for (const auto& choice : table::splitList(setting->allowed.choices))
            guide.choices.append(QString::fromStdString(choice));
    if (guide.kind == SettingKind::Choices && guide.choices.size() == 2)
        guide.choices.append(guide.choices.join(QLatin1Char(',')));
    const QString normal = text(setting->defaultValue);
    if (normal == QString::number(kLargest) || normal == QString::number(std::numeric_limits<qint32>::max()) ||
        normal.endsWith(QLatin1String("E308")))
        guide.noLimit = normal;
    else if (setting->allowed.minusOneIsNoLimit)
        guide.noLimit = QStringLiteral("-1");
    return guide;
}

std::expected<QString, QString> settingValue(const QString& name, const QString& given, const QLocale& locale) {
    const auto guide = settingGuide(name);
    const auto* setting = settingOf(name);
    const QString typed = given.trimmed();
    const auto within = [&](std::expected<QString, QString> value) -> std::expected<QString, QString> {
        if (!value || setting == nullptr)
            return value;
        if (QString why = outOfRange(name, *setting, *value, locale); !why.isEmpty())
            return std::unexpected(std::move(why));
        return value;
    };
    const bool none = typed.compare(QLatin1String("none"), Qt::CaseInsensitive) == 0 ||
                      typed.compare(SettingGuideText::tr("no limit"), Qt::CaseInsensitive) == 0;
    const bool amount =
        guide.kind == SettingKind::Duration || guide.kind == SettingKind::Size || guide.kind == SettingKind::Number;
    if (amount && !guide.noLimit.isEmpty() && (none || typed == guide.noLimit))
        return guide.noLimit;
    if (amount && wholeNumber(typed))
        return within(typed); // also -2 of local.retention.ms
    switch (guide.kind) {
    case SettingKind::Duration:
        return within(withUnit(withEnglishTimeWords(typed), kDurations, guide.unit,
                               QStringLiteral("7 d, 12 h, 30 min, 10 s"), locale));
    case SettingKind::Size:
        return within(withUnit(typed, kSizes, 1, QStringLiteral("1 GiB, 512 MiB, 64 KiB"), locale));
    case SettingKind::Number: {
        const auto number = typedNumber(typed, locale);
        const auto whole = number ? number->times(1) : std::nullopt;
        if (!whole)
            return std::unexpected(SettingGuideText::tr("\u201c%1\u201d is not a whole number.").arg(typed));
        return within(QString::number(*whole));
    }
    case SettingKind::Share: {
        QString digits = typed;
        const bool percent = digits.endsWith(QLatin1Char('%'));
        if (percent)
            digits.chop(1);
        digits = digits.trimmed().replace(QLatin1Char(','), QLatin1Char('.'));
        bool ok = false;
        const double share = digits.toDouble(&ok) / (percent ? 100 : 1);
        QString value = percent ? QString::number(share, 'g', 12) : digits;
        // Most lie between 0 and 1; the table knows where Kafka takes more.
        const bool allowed =
            ok && share >= 0 &&
            (setting == nullptr ? share <= 1 : table::readValue(*setting, value.toStdString()).has_value());
        if (!allowed)
            return std::unexpected(SettingGuideText::tr("A ratio must be between 0 and 1. Enter 0.3 or 30 %."));
        return value;
    }
    case SettingKind::Switch:
        if (guide.choices.contains(typed.toLower())) // Kafka reads TRUE, too
            return typed.toLower();
        [[fallthrough]];
    case SettingKind::Choice:
        if (!guide.choices.contains(typed))
            return std::unexpected(
                SettingGuideText::tr("Enter one of: %1.").arg(guide.choices.join(QStringLiteral(", "))));
        return typed;
    case SettingKind::Choices:
        if (setting != nullptr && !table::readValue(*setting, typed.toStdString()))
            return std::unexpected(SettingGuideText::tr("Enter one or more of these, separated by commas: %1.")
                                       .arg(text(setting->allowed.choices)));
        return typed;
    case SettingKind::Text: return given;
    }
    return given;
}

QString settingTyped(const QString& name, const QString& value) {
    const auto guide = settingGuide(name);
    const bool amount =
        guide.kind == SettingKind::Duration || guide.kind == SettingKind::Size || guide.kind == SettingKind::Number;
    if (amount && !guide.noLimit.isEmpty() && value == guide.noLimit)
        return QStringLiteral("none");
    const auto number = wholeNumber(value);
    if (!number || !amount || guide.kind == SettingKind::Number || *number < 0 || *number > kLargest / guide.unit)
        return value;
    // Weeks are said in days, sizes in binary units.
    const QString words = guide.kind == SettingKind::Duration
                              ? inUnit(*number * guide.unit, std::span(kDurations).first(7))
                              : inUnit(*number, std::span(kSizes).first(5));
    return words.isEmpty() ? value : words;
}

QString settingShown(const QString& name, const QString& value, const QLocale& locale) {
    const auto guide = settingGuide(name);
    const auto number = wholeNumber(value);
    if (number == kLargest || (!guide.noLimit.isEmpty() && value == guide.noLimit))
        return SettingGuideText::tr("no limit");
    if (number == -2 && name.contains(u"local.retention."))
        return SettingGuideText::tr("as %1").arg(QString(name).remove(QLatin1String("local.")));
    if (!number || (guide.kind != SettingKind::Duration && guide.kind != SettingKind::Size) || *number <= 0 ||
        *number > kLargest / guide.unit)
        return value;
    constexpr qint64 kDay = 86'400'000;
    if (guide.kind == SettingKind::Duration && *number * guide.unit % kDay == 0)
        return format::duration(*number * guide.unit, locale);
    const QString typed = settingTyped(name, value);
    if (typed != value)
        return typed;
    return QStringLiteral("%1 %2").arg(locale.toString(*number), guide.kind == SettingKind::Duration ? QStringLiteral("ms") : QStringLiteral("B"));
}

} // namespace models::topics
