#include "ui/connect/connector_draft.h"

#include "models/connect/connect_changes.h"
#include "models/connect/secret_masking.h"

#include <QCoreApplication>
#include <QRegularExpression>

namespace ui::connect {

using namespace models::connect;
using namespace Qt::StringLiterals;

namespace {

QVariantMap configToVariant(const Config& config) {
    QVariantMap map;
    for (const auto& [name, value] : config.asKeyValueRange())
        map.insert(name, value);
    return map;
}

Config configFromVariant(const QVariant& saved) {
    const QVariantMap map = saved.toMap();
    Config config;
    for (const auto& [name, value] : map.asKeyValueRange())
        config.insert(name, value.toString());
    return config;
}

} // namespace

Config ConnectorDraft::shownConfig() const {
    return maskedConfig(config, passwords);
}

void ConnectorDraft::setShownValue(const QString& name, const QString& value) {
    withheld.removeAll(name);
    const QString current = config.value(name);
    if (!hasMask(value) || hasMask(current)) {
        config.insert(name, value);
        return;
    }
    // A mask without a typed secret behind it stays, and stands for the connector's own secret.
    const auto restored = withSecretsRestored({{name, value}}, {{name, current}}, passwords);
    config.insert(name, restored ? restored->value(name) : value);
}

void ConnectorDraft::setShownConfig(const Config& shown) {
    config.removeIf([&shown](const auto& each) { return !shown.contains(each.key()); });
    const Config before = shownConfig();
    for (const auto& [name, value] : shown.asKeyValueRange())
        if (!before.contains(name) || before.value(name) != value)
            setShownValue(name, value);
}

void ConnectorDraft::learn(const Validation& validation) {
    for (const auto& setting : validation.settings) {
        classified.insert(setting.name);
        if (setting.secret)
            passwords.insert(setting.name);
    }
    for (const auto& name : validation.unknown.keys())
        classified.insert(name);
}

void ConnectorDraft::addDeadLetterQueue(int brokers) {
    static const QRegularExpression illegal(u"[^A-Za-z0-9._-]"_s);
    config.insert(u"errors.tolerance"_s, u"all"_s);
    config.insert(u"errors.deadletterqueue.topic.name"_s, existing.left(200).replace(illegal, u"-"_s) + u".dlq"_s);
    config.insert(u"errors.deadletterqueue.context.headers.enable"_s, u"true"_s);
    if (brokers > 0 && brokers < 3) // Connect asks for three replicas, and the task fails without them.
        config.insert(u"errors.deadletterqueue.topic.replication.factor"_s, QString::number(brokers));
}

QString ConnectorDraft::problemOfName() const {
    if (existing.isEmpty())
        return models::connect::problemOfName(config.value(kNameSetting));
    if (config.value(kNameSetting, existing) != existing)
        return QCoreApplication::translate("ConnectorDraft", "A connector cannot be renamed. Its name is %1.")
            .arg(existing);
    return {};
}

models::operations::Change ConnectorDraft::change() const {
    if (existing.isEmpty())
        return CreateConnector{cluster, config.value(kNameSetting), config, initialState};
    Config edited = config;
    if (original.contains(kNameSetting))
        edited.insert(kNameSetting, existing);
    return editBetween(cluster, existing, original, edited);
}

QVariantMap ConnectorDraft::toSaved() const {
    const Config shown = shownConfig();
    Config saved = config;
    QStringList lost = withheld;
    for (const auto& [name, value] : config.asKeyValueRange()) {
        // Only validation knows which settings are passwords, so a value that it has not seen may be one.
        const bool isKnown = classified.contains(name) || name == kNameSetting || name == kClassSetting;
        if (value == original.value(name) || (isKnown && shown.value(name) == value))
            continue;
        lost.append(name);
        if (original.contains(name))
            saved.insert(name, original.value(name));
        else
            saved.remove(name);
    }
    return {{u"cluster"_s, cluster},
            {u"existing"_s, existing},
            {u"original"_s, configToVariant(original)},
            {u"config"_s, configToVariant(saved)},
            {u"state"_s, idOf(initialState)},
            {u"classified"_s, (classified - passwords).values()},
            {u"withheld"_s, lost}};
}

ConnectorDraft ConnectorDraft::fromSaved(const QVariantMap& saved) {
    ConnectorDraft draft{.cluster = saved.value(u"cluster"_s).toString(),
                         .existing = saved.value(u"existing"_s).toString(),
                         .original = configFromVariant(saved.value(u"original"_s)),
                         .config = configFromVariant(saved.value(u"config"_s)),
                         .withheld = saved.value(u"withheld"_s).toStringList()};
    for (const auto& name : saved.value(u"classified"_s).toStringList())
        draft.classified.insert(name);
    for (const State state : {State::Paused, State::Stopped})
        if (saved.value(u"state"_s) == idOf(state))
            draft.initialState = state;
    return draft;
}

} // namespace ui::connect
