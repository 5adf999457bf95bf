#include "models/connections/connection_operations.h"

#include "models/base/names.h"
#include "models/connections/connection_form.h"
#include "models/connections/stored_connections.h"
#include "models/connections/text.h"
#include "models/operations/shell_text.h"

#include <QRegularExpression>

namespace models::connections {

using namespace Qt::StringLiterals;

Result<QList<ConnectionProfile>> savedConnections(const operations::Context& context) {
    auto* database = TRY(context.backend<store::Database>());
    return storedProfiles(*database);
}

operations::Parameter connectionParameter() {
    return {.name = u"name"_s,
            .help = Text::tr("The name or ID of a saved connection."),
            .positional = true,
            .required = true,
            .completion = operations::Parameter::Names::Connections};
}

operations::Parameter confirmParameter() {
    return {.name = u"confirm"_s,
            .help = Text::tr("The connection's name again. It is required to give up the lock of a production or "
                             "read-only connection."),
            .completion = operations::Parameter::Names::Connections};
}

Result<bool> isConfirmed(const operations::Arguments& arguments, const ConnectionProfile& profile) {
    if (!arguments.has(u"confirm"_s))
        return false;
    if (const QString name = arguments.text(u"confirm"_s); name != profile.name && name != profile.id)
        return fail(ErrorCode::Invalid, u"--confirm"_s, Text::tr("the connection's name is '%1'").arg(profile.name));
    return true;
}

Error confirmationNeeded(const ConnectionProfile& profile) {
    return {ErrorCode::Refused, profile.name,
            Text::tr("the connection is marked %1, and this would give up that protection. To do it anyway, add "
                     "--confirm %2")
                .arg(accessText(profile.access()), operations::shellQuoted(profile.name)),
            0};
}

QString accessName(Access access) {
    constexpr const char* kNames[] = {QT_TRANSLATE_NOOP("Connections", "writable"),
                                      QT_TRANSLATE_NOOP("Connections", "read-only"),
                                      QT_TRANSLATE_NOOP("Connections", "production")};
    return QLatin1String(kNames[static_cast<int>(access)]);
}

std::optional<Access> accessNamed(const QString& name) {
    for (const auto access : {Access::Writable, Access::ReadOnly, Access::Production})
        if (accessName(access) == name)
            return access;
    return std::nullopt;
}

QString accessText(Access access) {
    return Text::tr(accessName(access).toLatin1().constData());
}

QString placeText(SecretStorage place) {
    switch (place) {
    case SecretStorage::Keychain:
        return Text::tr("in the keychain");
    case SecretStorage::Vault:
        return Text::tr("in the vault");
    case SecretStorage::Session:
        break;
    }
    return Text::tr("not saved");
}

QString withoutUrlPassword(const QString& value) {
    static const QRegularExpression login(uR"((://[^/:@\s]*):[^/\s]*@)"_s);
    return QString(value).replace(login, uR"(\1:...@)"_s);
}

QList<operations::PlanLine> planLinesOf(const ConnectionProfile& profile, bool removed) {
    QList<operations::PlanLine> lines;
    const auto add = [&](const QString& what, const QString& value) {
        lines.append({what, removed ? value : QString(), removed ? QString() : value});
    };
    add(Text::tr("servers"), profile.config.bootstrapServers);
    add(Text::tr("access"), accessText(profile.access()));
    for (auto it = profile.config.properties.begin(); it != profile.config.properties.end(); ++it) {
        const QString pem = it.value().contains(u"-----BEGIN") ? describePem(it.value()) : QString();
        add(it.key(), namesSecret(it.key()) ? u"********"_s : pem.isEmpty() ? withoutUrlPassword(it.value()) : pem);
    }
    for (const auto& name : profile.secretNames)
        add(name, Text::tr("a secret, %1").arg(placeText(profile.place)));
    return lines;
}

} // namespace models::connections
