#pragma once
// What a setting of a topic or broker means, and values as people write them: "7 d", "1 GiB", "none". Pure; any thread.
// Names, ranges and descriptions are those of the engine's table (embedded-broker/settings); a name that it does not
// have is known by its ending.

#include <QLocale>
#include <QString>
#include <QStringList>
#include <expected>

namespace models::topics {

enum class SettingKind { Text, Duration, Size, Number, Share, Switch, Choice, Choices };

struct SettingGuide {
    SettingKind kind = SettingKind::Text;
    QString meaning;     ///< a sentence; empty when the name is not known here
    QStringList choices; ///< of Switch, Choice and Choices
    QString noLimit;     ///< the value that stands for no limit, such as -1; empty when there is none
    qint64 unit = 1;     ///< milliseconds of a duration's number: 1, 60'000 (.minutes), 3'600'000 (.hours)
};

/// By Kafka's name, of a topic or of a broker.
SettingGuide settingGuide(const QString& name);

/// What Kafka is given for what was typed: "7 d" -> "604800000", "1.5 GiB" -> "1610612736", "none" -> "-1" or the
/// largest number. What is valid as it is stays. Numbers are read as settingShown() writes them in `locale`; what could
/// be two numbers is refused. The error is a sentence: what is wrong and what would do.
std::expected<QString, QString> settingValue(const QString& name, const QString& typed,
                                             const QLocale& locale = QLocale());

/// The same for a form, where a duration or a size needs a unit: nobody who types 7 means 7 ms.
std::expected<QString, QString> settingValueWithUnit(const QString& name, const QString& typed,
                                                     const QLocale& locale = QLocale());
/// Like settingTyped(), but settingValueWithUnit() accepts the result: "1500" -> "1500 ms".
QString settingTypedWithUnit(const QString& name, const QString& value);

/// Returns a warning if the value is so small that its unit was probably misunderstood, and otherwise nothing.
QString implausibleValueWarning(const QString& name, const QString& value);

/// Whether the name is that of a password or a key. Only the broker knows for sure: see ConfigEntry::sensitive.
bool isSecretSetting(const QString& name);

/// The other way round, exact: "604800000" -> "7 d", "1610612736" -> "1536 MiB"; what no unit divides stays. settingValue() gives it back.
QString settingTyped(const QString& name, const QString& value);

/// As people read it, exact: "604800000" -> "7 days", "1500" -> "1,500 ms", "1073741824" -> "1 GiB", "-1" -> "no limit"; what is no amount stays.
QString settingShown(const QString& name, const QString& value, const QLocale& locale = QLocale());

} // namespace models::topics
