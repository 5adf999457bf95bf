#pragma once
// The settings whose values are not the same on all brokers. Pure.

#include "models/base/plain_table.h"
#include "models/client/kafka_types.h"

#include <QMap>

namespace models::maintenance {

struct SettingDifferences {
    /// The brokers that have each value, by the setting's name. A value is worded for people: "7 days", "no limit".
    QMap<QString, QMap<QString, QList<int>>> settings;
    QList<int> compared; ///< The brokers whose settings were read.
    QList<int> unread;   ///< The others.
};

/// A broker without a value could not be read. Secrets are left out, and so are the settings that identify a broker,
/// such as its ID, listeners and directories.
SettingDifferences compareSettings(const QMap<int, std::optional<QList<client::ConfigEntry>>>& brokers);

/// One row for each value of each setting. Keys: "ID:NAME", with the first broker that has the value.
PlainTable settingDifferenceTable(const SettingDifferences& differences);

/// "1, 2, 5"
QString brokerIdsText(const QList<int>& ids);

} // namespace models::maintenance
