#include "models/client/spring_clients.h"

#include "models/base/reason.h"

#include <QHash>
#include <QMap>

namespace models::client {

using namespace Qt::StringLiterals;

namespace {

/// The one among the settings of a name that the client gets, or null.
const SpringSetting* settingOfClient(const QList<SpringSetting>& namesakes, const QString& client,
                                     bool ignoresProperties = false) {
    const auto rank = [](const SpringSetting& each) { return std::pair(!each.client.isEmpty(), each.isProperty); };
    const SpringSetting* chosen = nullptr;
    for (const auto& each : namesakes) {
        const bool applies =
            (each.client.isEmpty() || each.client == client) && !(ignoresProperties && each.isProperty);
        if (applies && (chosen == nullptr || rank(each) >= rank(*chosen)))
            chosen = &each;
    }
    return chosen;
}

/// The settings that have to agree, because the application reads or writes messages with each of them.
QList<const SpringSetting*> settingsInUse(const QList<SpringSetting>& namesakes) {
    QStringList clients{u"consumer"_s, u"producer"_s};
    if (std::ranges::count(namesakes, u"streams"_s, &SpringSetting::client) > 0)
        clients.append(u"streams"_s);
    QList<const SpringSetting*> used;
    for (const auto& client : std::as_const(clients)) {
        const auto* chosen = settingOfClient(namesakes, client);
        used.append(chosen);
        // Since version 3.1, Spring Boot ignores servers under `properties`. Earlier versions prefer them. A
        // binder's `brokers` and its `configuration` have changed places too.
        if (chosen != nullptr && chosen->isProperty && chosen->setting.name == kServersSetting)
            used.append(settingOfClient(namesakes, client, true));
    }
    used.removeAll(nullptr);
    return used.isEmpty() ? QList{settingOfClient(namesakes, u"admin"_s)} : used;
}

void addOneSetting(SettingsText& text, const QList<SpringSetting>& namesakes) {
    QMap<QString, QList<SpringSetting>> byScope;
    for (const auto& each : namesakes)
        byScope[each.scope].append(each);
    QList<const SpringSetting*> used;
    for (const auto& ofScope : std::as_const(byScope))
        used += settingsInUse(ofScope);
    const auto unfilled = std::ranges::find_if(used, [](const SpringSetting* each) { return !each->value; });
    const SpringSetting& first = unfilled != used.end() ? **unfilled : *used.first();
    const auto differs = [&first](const SpringSetting* each) {
        return first.value && each->value && each->value->trimmed() != first.value->trimmed();
    };
    if (const auto other = std::ranges::find_if(used, differs); other != used.end())
        text.problems.append({ErrorCode::Invalid, first.setting.name,
                              Reason::tr("%1 and %2 differ, and the application may use both; keep only one of them")
                                  .arg(first.setting.nameInFile, (*other)->setting.nameInFile)});
    else
        addFilled(text, first.setting, first.value);
    for (const auto& each : namesakes)
        if (each.client == u"admin" && differs(&each))
            text.unused.append(each.setting.nameInFile);
}

} // namespace

void addEffectiveSettings(SettingsText& text, const QList<SpringSetting>& settings) {
    QStringList names;
    QHash<QString, QList<SpringSetting>> byName;
    for (const auto& each : settings) {
        if (!byName.contains(each.setting.name))
            names.append(each.setting.name);
        byName[each.setting.name].append(each);
    }
    for (const auto& name : std::as_const(names))
        addOneSetting(text, byName.value(name));
}

} // namespace models::client
