// Heroku: a cluster is an add-on, and its addresses and certificates are config vars of an app that it is attached to.

#include "models/discovery/finder_parts.h"

#include <QUrl>

namespace models::discovery {

using namespace Qt::StringLiterals;

namespace {

class HerokuFinder final : public Finder {
public:
    HerokuFinder(const client::ClientConfig& signIn, const RestClientPtr& rest)
        : Finder(signIn, rest) {}

private:
    Result<ClusterList> readClusters() override {
        const auto addOns = TRY(rest().list({.path = u"/addons"_s, .what = Text::tr("list Heroku's add-ons")}));
        ClusterList list;
        for (const QJsonValue addOn : addOns) {
            if (addOn[u"addon_service"][u"name"].toString() != u"heroku-kafka")
                continue;
            const QString app = addOn[u"app"][u"name"].toString();
            const QString state = addOn[u"state"].toString();
            list.clusters.append({.id = addOn[u"id"].toString(),
                                  .name = addOn[u"name"].toString(),
                                  .project = app,
                                  .projectName = app,
                                  .plan = addOn[u"plan"][u"name"].toString().section(u':', -1),
                                  .state = state,
                                  .running = state == u"provisioned"});
        }
        return list;
    }

    /// Each attachment is a login, because an app on a shared plan may have its own.
    Result<QList<Offer>> readOffers(const FoundCluster& cluster) override {
        const auto attachments = TRY(rest().list({.path = u"/addons/"_s + encoded(cluster.id) + u"/addon-attachments"_s,
                                                  .what = Text::tr("list the attachments of %1").arg(cluster.name)}));
        QList<Offer> offers;
        for (const QJsonValue attachment : attachments) {
            const QString app = attachment[u"app"][u"name"].toString();
            const QString name = attachment[u"name"].toString();
            offers.insert(
                app == cluster.project && !attachment[u"namespace"].isString() ? 0 : offers.size(),
                {{app + u"::"_s + name, Text::tr("Client certificate of %1 in the app %2").arg(name, app)}, {}});
        }
        return offers;
    }

    Result<void> complete(const FoundCluster& cluster, Offer& offer, const Values&) override {
        const QString app = offer.login.id.section(u"::"_s, 0, 0);
        const QString name = offer.login.id.section(u"::"_s, 1);
        const QString what = Text::tr("read the config vars of %1").arg(app);
        const auto variables = TRY(rest().call({.path = u"/apps/"_s + encoded(app) + u"/config-vars"_s, .what = what}));
        const auto value = [&](const char* suffix) {
            return variables[name + QLatin1String(suffix)].toString().trimmed();
        };
        for (const char* suffix : {"_URL", "_TRUSTED_CERT", "_CLIENT_CERT", "_CLIENT_CERT_KEY"})
            if (value(suffix).isEmpty())
                return fail(ErrorCode::NotFound, what,
                            Text::tr("%1 is not set. If the cluster is new, wait for it with `heroku kafka:wait`.")
                                .arg(name + QLatin1String(suffix)));
        QStringList servers;
        for (const auto& url : value("_URL").split(u',', Qt::SkipEmptyParts))
            servers.append(url.trimmed().section(u"://"_s, -1));
        auto& config = offer.connection.profile.config;
        config.bootstrapServers = servers.join(u',');
        config.set(u"ssl.ca.pem"_s, value("_TRUSTED_CERT"));
        useCertificate(config, value("_CLIENT_CERT"), value("_CLIENT_CERT_KEY"));
        config.set(providers::setting::kPrefix, value("_PREFIX"));
        if (cluster.plan.startsWith(u"private") || cluster.plan.startsWith(u"shield"))
            offer.connection.warnings.append(Text::tr("The cluster is in a Private Space. Its brokers are reachable "
                                                      "only from there or from a peered network."));
        return {};
    }
};

} // namespace

std::shared_ptr<Finder> herokuFinder(const client::ClientConfig& signIn, const RestClientPtr& rest) {
    return std::make_shared<HerokuFinder>(signIn, rest);
}

} // namespace models::discovery
