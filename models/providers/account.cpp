#include "models/providers/account.h"

#include <array>

namespace models::providers {
namespace {

/// In the order of Provider.
constexpr std::array<std::pair<const char*, const char*>, 5> kProviderNames{{{"heroku", "Heroku"},
                                                                             {"aiven", "Aiven"},
                                                                             {"ovh", "OVHcloud"},
                                                                             {"confluent", "Confluent Cloud"},
                                                                             {"msk", "Amazon MSK"}}};

} // namespace

QString providerId(Provider provider) {
    return QLatin1String(kProviderNames.at(static_cast<std::size_t>(provider)).first);
}

QString providerName(Provider provider) {
    return QLatin1String(kProviderNames.at(static_cast<std::size_t>(provider)).second);
}

std::optional<Provider> providerWithId(const QString& id) {
    for (std::size_t index = 0; index < kProviderNames.size(); ++index)
        if (id == QLatin1String(kProviderNames.at(index).first))
            return static_cast<Provider>(index);
    return std::nullopt;
}

QString valueOf(const client::ClientConfig& config, QLatin1String name) {
    return config.properties.value(name, config.secrets.value(name)).trimmed();
}

std::optional<Provider> providerOf(const client::ClientConfig& config) {
    return providerWithId(valueOf(config, setting::kName));
}

bool hasApiLogin(const client::ClientConfig& config) {
    const auto provider = providerOf(config);
    if (!provider)
        return false;
    const auto has = [&config](QLatin1String name) { return !valueOf(config, name).isEmpty(); };
    const bool hasKey = has(setting::kKey) && has(setting::kSecret);
    switch (*provider) {
    case Provider::Heroku:
    case Provider::Aiven:
        return has(setting::kToken);
    case Provider::Ovh:
        return has(setting::kToken) || (hasKey && has(setting::kConsumerKey)) ||
               (has(setting::kClientId) && has(setting::kClientSecret));
    case Provider::Confluent:
        return hasKey;
    case Provider::Msk:
        return hasKey || has(setting::kProfile);
    }
    return false;
}

} // namespace models::providers
