#include "models/client/registry_settings.h"

namespace models::client {

RegistrySettings serviceLoginOf(const ClientConfig& config, const Service& service) {
    const QString prefix = service.prefix;
    const auto setting = [&](const char* name) {
        for (const QString& key :
             {(service.ownsUnprefixedLogin ? QString() : prefix) + QLatin1String(name), prefix + QLatin1String(name)})
            if (const QString value =
                    (ClientConfig::isSecretName(key) ? config.secrets : config.properties).value(key).trimmed();
                !value.isEmpty())
                return value;
        return QString();
    };
    RegistrySettings registry;
    registry.url = config.properties.value(prefix + QLatin1String("url")).trimmed();
    if (setting("basic.auth.credentials.source").compare(QLatin1String("SASL_INHERIT"), Qt::CaseInsensitive) == 0) {
        registry.user = config.properties.value(QStringLiteral("sasl.username"));
        registry.password = config.secrets.value(QStringLiteral("sasl.password"));
    } else if (const QString pair = setting("basic.auth.user.info"); !pair.isEmpty()) {
        registry.user = pair.section(u':', 0, 0);
        registry.password = pair.section(u':', 1);
    }
    registry.token = setting("bearer.auth.token");
    return registry;
}

} // namespace models::client
