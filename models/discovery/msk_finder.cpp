// Amazon MSK: a cluster has one list of bootstrap servers for each way to log in and each kind of network access.

#include "models/client/token_settings.h"
#include "models/discovery/finder_parts.h"
#include "models/tokens/aws_credentials.h"

namespace models::discovery {

using namespace Qt::StringLiterals;

namespace {

/// A part of a name in the response of GetBootstrapBrokers, and the part of a login's ID that corresponds to it.
struct MskVariant {
    QString member;
    QString id;
    QString title;
    QList<Field> fields = {};
};

QList<MskVariant> mskLogins() {
    const QString certificateHelp = Text::tr("Leave it empty if the cluster allows unauthenticated access.");
    return {{u"SaslIam"_s, u"iam"_s, Text::tr("IAM")},
            {u"SaslScram"_s,
             u"scram"_s,
             Text::tr("User and password"),
             {{.setting = field::kUser,
               .label = Text::tr("User"),
               .help = Text::tr("It is in a secret named AmazonMSK_... in Secrets Manager.")},
              {.setting = field::kPassword, .label = Text::tr("Password"), .secret = true}}},
            {u"Tls"_s,
             u"tls"_s,
             Text::tr("TLS"),
             {{.setting = field::kCertificate,
               .label = Text::tr("Client certificate"),
               .help = certificateHelp,
               .required = false,
               .pem = true},
              {.setting = field::kPrivateKey,
               .label = Text::tr("Private key"),
               .secret = true,
               .required = false,
               .pem = true}}},
            {{}, u"plaintext"_s, Text::tr("No login or encryption")}};
}

class MskFinder final : public Finder {
public:
    MskFinder(const client::ClientConfig& signIn, const RestClientPtr& rest)
        : Finder(signIn, rest) {}

private:
    [[nodiscard]] QString given(QLatin1String name) const { return providers::valueOf(signIn(), name); }

    Result<ClusterList> readClusters() override {
        const auto clusters = TRY(
            rest().list({.path = u"/api/v2/clusters?maxResults=100"_s, .what = Text::tr("list Amazon MSK's clusters")},
                        u"clusterInfoList"_s));
        ClusterList list;
        for (const QJsonValue cluster : clusters) {
            const QString state = cluster[u"state"].toString();
            const QJsonValue provisioned = cluster[u"provisioned"];
            list.clusters.append({.id = cluster[u"clusterArn"].toString(),
                                  .name = cluster[u"clusterName"].toString(),
                                  .region = given(providers::setting::kRegion),
                                  .plan = provisioned[u"brokerNodeGroupInfo"][u"instanceType"].toString(
                                      cluster[u"clusterType"].toString()),
                                  .version = provisioned[u"currentBrokerSoftwareInfo"][u"kafkaVersion"].toString(),
                                  .state = state,
                                  .running = QStringList{u"ACTIVE"_s, u"UPDATING"_s, u"HEALING"_s, u"MAINTENANCE"_s,
                                                         u"REBOOTING_BROKER"_s}
                                                 .contains(state)});
        }
        return list;
    }

    Result<QList<Offer>> readOffers(const FoundCluster& cluster) override {
        const auto servers =
            TRY(rest().call({.path = u"/v1/clusters/"_s + encoded(cluster.id) + u"/bootstrap-brokers"_s,
                             .what = Text::tr("read the bootstrap servers of %1").arg(cluster.name)}));
        // Public access comes first, because a desktop is rarely in the VPC.
        const QList<MskVariant> networks{{u"Public%1"_s, u"-public"_s, Text::tr("%1, over public access")},
                                         {u"%1"_s, {}, Text::tr("%1, from the cluster's VPC")},
                                         {u"VpcConnectivity%1"_s, u"-multi-vpc"_s, Text::tr("%1, from another VPC")},
                                         {u"%1Ipv6"_s, u"-ipv6"_s, Text::tr("%1, from the cluster's VPC over IPv6")}};
        QList<Offer> offers;
        for (const auto& network : networks) {
            for (const auto& login : mskLogins()) {
                Offer offer{{login.id + network.id, network.title.arg(login.title), login.fields}, {}};
                offer.connection.profile.config.bootstrapServers =
                    servers[u"bootstrapBrokerString"_s + network.member.arg(login.member)].toString();
                if (network.id != u"-public")
                    offer.connection.warnings.append(Text::tr("These brokers are reachable only from a VPC. Connect "
                                                              "through a VPN, or add an SSH host to the connection."));
                if (!offer.connection.profile.config.bootstrapServers.isEmpty())
                    offers.append(offer);
            }
        }
        return offers;
    }

    Result<void> complete(const FoundCluster&, Offer& offer, const Values& values) override {
        auto& config = offer.connection.profile.config;
        const QString login = offer.login.id.section(u'-', 0, 0);
        if (login == u"iam") {
            QString profile = given(providers::setting::kProfile);
            // The window may later be started without this variable.
            if (profile.isEmpty() && given(providers::setting::kKey).isEmpty() &&
                qEnvironmentVariableIsEmpty("AWS_ACCESS_KEY_ID"))
                profile = tokens::AwsEnvironment::here().profile();
            useSasl(config, client::kMskIam, {}, {});
            config.set(u"aws.region"_s, given(providers::setting::kRegion));
            config.set(u"aws.profile"_s, profile);
            config.set(u"aws.access.key.id"_s, given(providers::setting::kKey));
            config.set(u"aws.secret.access.key"_s, given(providers::setting::kSecret));
            config.set(u"aws.session.token"_s, given(providers::setting::kToken));
            if (!given(providers::setting::kToken).isEmpty())
                offer.connection.warnings.append(
                    Text::tr("The connection stops working when the session token expires. A profile renews itself."));
        } else if (login == u"scram") {
            useSasl(config, u"SCRAM-SHA-512"_s, values.value(field::kUser), values.value(field::kPassword));
        } else if (login == u"tls") {
            if (values.contains(field::kCertificate) != values.contains(field::kPrivateKey))
                return fail(ErrorCode::Invalid,
                            values.contains(field::kCertificate) ? field::kPrivateKey : field::kCertificate,
                            Text::tr("a client certificate and its private key are needed together"));
            useCertificate(config, values.value(field::kCertificate), values.value(field::kPrivateKey));
        }
        return {};
    }
};

} // namespace

std::shared_ptr<Finder> mskFinder(const client::ClientConfig& signIn, const RestClientPtr& rest) {
    return std::make_shared<MskFinder>(signIn, rest);
}

} // namespace models::discovery
