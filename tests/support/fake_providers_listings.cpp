// Every account has the running cluster "orders" and the cluster "staging", which is still being created. Aiven,
// OVHcloud and Confluent Cloud have it in a second project. Lists that the provider pages come one item at a time.

#include "tests/support/fake_providers_listings.h"

#include <QDateTime>
#include <QUrl>

namespace tests {

using namespace Qt::StringLiterals;

namespace {

QJsonObject withMember(QJsonObject object, const QString& name, const QJsonValue& value) {
    object.insert(name, value);
    return object;
}

QJsonObject objectNamed(const QString& name) {
    return {{u"name"_s, name}};
}

int ownPort(const FakeProvider& fake) {
    return QUrl(fake.url()).port();
}

QString listedHost(const FakeProvider& fake) {
    return fake.servers().section(u',', 0, 0).section(u':', 0, -2);
}

int listedPort(const FakeProvider& fake) {
    return fake.servers().section(u',', 0, 0).section(u':', -1).toInt();
}

QJsonObject herokuAddOn(const QString& id, const QString& name, const QString& plan, const QString& state) {
    return {{u"id"_s, id},
            {u"name"_s, name},
            {u"app"_s, objectNamed(u"shop"_s)},
            {u"addon_service"_s, objectNamed(plan.section(u':', 0, 0))},
            {u"plan"_s, objectNamed(plan)},
            {u"state"_s, state}};
}

void addHerokuListings(FakeProvider& fake) {
    const auto orders = [&fake] {
        return herokuAddOn(fake.cluster(), u"orders"_s,
                           fake.prefix().isEmpty() ? u"heroku-kafka:standard-0"_s : u"heroku-kafka:basic-0"_s,
                           u"provisioned"_s);
    };
    fake.route("GET", "/addons", [orders](const FakeRequest& request) -> FakeReply {
        const QJsonArray all{
            herokuAddOn(u"database-id"_s, u"database"_s, u"heroku-postgresql:essential-0"_s, u"provisioned"_s),
            orders(), herokuAddOn(u"staging-id"_s, u"staging"_s, u"heroku-kafka:basic-0"_s, u"provisioning"_s)};
        const QByteArray range = request.headers.value("range");
        const int index = range.isEmpty() ? 0 : range.mid(4, 1).toInt() + 1;
        if (index + 1 >= all.size())
            return {200, QJsonArray{all.at(index)}};
        return {206, QJsonArray{all.at(index)}, {"Next-Range: id ]" + QByteArray::number(index) + "..; max=1"}};
    });
    const auto attachments = [orders](const FakeRequest& request) -> FakeReply {
        if (request.named.value(u"addon"_s) == u"staging-id")
            return {200, QJsonArray()};
        return {200, QJsonArray{QJsonObject{{u"id"_s, u"attachment-id"_s},
                                            {u"name"_s, u"KAFKA"_s},
                                            {u"namespace"_s, QJsonValue()},
                                            {u"app"_s, objectNamed(u"shop"_s)},
                                            {u"addon"_s, orders()}}}};
    };
    fake.route("GET", "/addons/{addon}/addon-attachments", attachments);
    fake.route("GET", "/apps/{app}/addon-attachments", attachments);
    fake.route("POST", "/actions/addon-attachments/resolve", attachments);
    fake.route("POST", "/actions/addons/resolve",
               [orders](const FakeRequest&) { return FakeReply{200, QJsonArray{orders()}}; });
    fake.route("GET", "/apps/{app}/config-vars", [&fake](const FakeRequest&) {
        const auto certificates = fake.certificates();
        QJsonObject variables{
            {u"DATABASE_URL"_s, u"postgres://shop:not-for-samsa@localhost/shop"_s},
            {u"KAFKA_URL"_s, QString(u"kafka+ssl://"_s + fake.servers().replace(u',', u",kafka+ssl://"_s))},
            {u"KAFKA_TRUSTED_CERT"_s, certificates.authority},
            {u"KAFKA_CLIENT_CERT"_s, certificates.certificate},
            {u"KAFKA_CLIENT_CERT_KEY"_s, certificates.key}};
        if (!fake.prefix().isEmpty())
            variables.insert(u"KAFKA_PREFIX"_s, fake.prefix());
        return FakeReply{200, variables};
    });
}

QJsonObject aivenComponent(const QString& name, const QString& host, int port) {
    return {{u"component"_s, name},
            {u"host"_s, host},
            {u"port"_s, port},
            {u"route"_s, u"dynamic"_s},
            {u"usage"_s, u"primary"_s}};
}

QJsonObject aivenSummary(const QString& name, const QString& type, const QString& state) {
    return {{u"service_name"_s, name},
            {u"service_type"_s, type},
            {u"state"_s, state},
            {u"plan"_s, u"business-4"_s},
            {u"cloud_name"_s, u"google-europe-west1"_s},
            {u"components"_s, QJsonArray()}};
}

void addAivenListings(FakeProvider& fake) {
    const auto staging = aivenSummary(u"staging"_s, u"kafka"_s, u"REBUILDING"_s);
    auto workers = aivenSummary(u"workers"_s, u"kafka_connect"_s, u"RUNNING"_s);
    workers.insert(u"components"_s, QJsonArray{aivenComponent(u"kafka_connect"_s, u"127.0.0.1"_s, ownPort(fake))});
    workers.insert(u"service_uri_params"_s,
                   QJsonObject{{u"user"_s, u"avnadmin"_s}, {u"password"_s, u"fake-worker-password"_s}});
    fake.route("GET", "/v1/project", [](const FakeRequest&) {
        return FakeReply{200, QJsonObject{{u"projects"_s, QJsonArray{QJsonObject{{u"project_name"_s, u"shop"_s}},
                                                                     QJsonObject{{u"project_name"_s, u"test"_s}}}}}};
    });
    fake.route("GET", "/v1/project/{project}/service", [&fake, staging, workers](const FakeRequest& request) {
        const bool isMain = request.named[u"project"_s] == fake.project();
        return FakeReply{200, QJsonObject{{u"services"_s, isMain ? QJsonArray{fake.aivenService(false), workers}
                                                                 : QJsonArray{staging}}}};
    });
    fake.route("GET", "/v1/project/{project}/service/{service}", [&fake, staging, workers](const FakeRequest& request) {
        for (const auto& service :
             {fake.aivenService(request.query.value(u"include_secrets"_s) == u"true"), staging, workers})
            if (service[u"service_name"] == request.named[u"service"_s])
                return FakeReply{200, QJsonObject{{u"service"_s, service}}};
        return fake.refusal(404, u"Service does not exist"_s);
    });
    fake.route("GET", "/v1/project/{project}/kms/ca", [&fake](const FakeRequest&) {
        return FakeReply{200, QJsonObject{{u"certificate"_s, fake.certificates().authority}}};
    });
}

QJsonObject ovhCluster(const FakeProvider& fake, bool isMain) {
    const auto endpoint = [&fake](const QString& component, int port) {
        return QJsonObject{
            {u"component"_s, component}, {u"domain"_s, listedHost(fake)}, {u"port"_s, port}, {u"ssl"_s, true}};
    };
    return {{u"id"_s, isMain ? fake.cluster() : u"staging-id"_s},
            {u"description"_s, isMain ? u"orders"_s : u"staging"_s},
            {u"engine"_s, u"kafka"_s},
            {u"status"_s, isMain ? u"READY"_s : u"CREATING"_s},
            {u"plan"_s, u"business"_s},
            {u"version"_s, u"3.9"_s},
            {u"nodes"_s, QJsonArray{QJsonObject{{u"region"_s, u"GRA"_s}}}},
            {u"ipRestrictions"_s, QJsonArray{QJsonObject{{u"ip"_s, u"203.0.113.0/24"_s}}}},
            {u"endpoints"_s,
             isMain ? QJsonArray{endpoint(u"kafka"_s, listedPort(fake)), endpoint(u"kafkaSASL"_s, listedPort(fake)),
                                 endpoint(u"kafkaSchemaRegistry"_s, ownPort(fake))}
                    : QJsonArray()}};
}

void addOvhListings(FakeProvider& fake) {
    const auto get = [&fake](const QByteArray& pattern, const std::function<QJsonValue(bool isMain)>& body) {
        fake.route("GET", pattern.constData(), [&fake, body](const FakeRequest& request) {
            return FakeReply{200, body(request.named.value(u"project"_s) == fake.project())};
        });
    };
    const QByteArray cluster = "/cloud/project/{project}/database/kafka/{cluster}";
    get("/auth/time", [](bool) { return QDateTime::currentSecsSinceEpoch() + listings::kOvhClockOffsetSeconds; });
    get("/cloud/project", [&fake](bool) { return QJsonArray{fake.project(), u"test-id"_s}; });
    get("/cloud/project/{project}",
        [](bool isMain) { return QJsonObject{{u"description"_s, isMain ? u"shop"_s : u"test"_s}}; });
    get("/cloud/project/{project}/database/kafka",
        [&fake](bool isMain) { return QJsonArray{ovhCluster(fake, isMain).value(u"id")}; });
    get(cluster, [&fake](bool isMain) { return ovhCluster(fake, isMain); });
    get(cluster + "/certificates", [&fake](bool) { return QJsonObject{{u"ca"_s, fake.certificates().authority}}; });
    get(cluster + "/user", [](bool) { return QJsonArray{u"admin-id"_s}; });
    get(cluster + "/user/{user}", [](bool) {
        return QJsonObject{{u"id"_s, u"admin-id"_s}, {u"username"_s, u"avnadmin"_s}, {u"status"_s, u"READY"_s}};
    });
    get(cluster + "/user/{user}/access", [&fake](bool) {
        return QJsonObject{{u"cert"_s, fake.certificates().certificate}, {u"key"_s, fake.certificates().key}};
    });
    fake.route("POST", "/auth/oauth2/token", [](const FakeRequest&) {
        return FakeReply{200, QJsonObject{{u"access_token"_s, FakeProvider::kToken},
                                          {u"token_type"_s, u"Bearer"_s},
                                          {u"expires_in"_s, 3600},
                                          {u"scope"_s, u"all"_s}}};
    });
}

FakeReply confluentPage(const FakeProvider& fake, const FakeRequest& request, const QJsonArray& all) {
    const int index = request.query.value(u"page_token"_s).mid(3).toInt();
    QJsonObject metadata;
    if (index + 1 < all.size())
        metadata.insert(u"next"_s,
                        QString(fake.url() + request.path + u"?page_token=p%2B%3D"_s + QString::number(index + 1)));
    return {200, QJsonObject{{u"metadata"_s, metadata}, {u"data"_s, all.isEmpty() ? all : QJsonArray{all.at(index)}}}};
}

void addConfluentListings(FakeProvider& fake) {
    const auto isMain = [&fake](const FakeRequest& request) {
        return request.query.value(u"environment"_s) == fake.project();
    };
    const auto cluster = [&fake](bool main) {
        const QJsonObject spec{
            {u"display_name"_s, main ? u"orders"_s : u"staging"_s},
            {u"cloud"_s, u"AWS"_s},
            {u"region"_s, u"eu-west-1"_s},
            {u"config"_s, QJsonObject{{u"kind"_s, u"Standard"_s}}},
            {u"kafka_bootstrap_endpoint"_s, main ? QString(u"SASL_SSL://"_s + fake.servers()) : QString()}};
        return QJsonObject{{u"id"_s, main ? fake.cluster() : u"lkc-staging"_s},
                           {u"spec"_s, spec},
                           {u"status"_s, QJsonObject{{u"phase"_s, main ? u"PROVISIONED"_s : u"PROVISIONING"_s}}}};
    };
    fake.route("GET", "/org/v2/environments", [&fake](const FakeRequest& request) {
        return confluentPage(fake, request,
                             {QJsonObject{{u"id"_s, fake.project()}, {u"display_name"_s, u"shop"_s}},
                              QJsonObject{{u"id"_s, u"env-test1"_s}, {u"display_name"_s, u"test"_s}}});
    });
    fake.route("GET", "/cmk/v2/clusters", [&fake, isMain, cluster](const FakeRequest& request) {
        return confluentPage(fake, request, {cluster(isMain(request))});
    });
    fake.route("GET", "/cmk/v2/clusters/{cluster}",
               [isMain, cluster](const FakeRequest& request) { return FakeReply{200, cluster(isMain(request))}; });
    fake.route("GET", "/srcm/v3/clusters", [&fake, isMain](const FakeRequest& request) {
        const QJsonObject registry{
            {u"id"_s, u"lsrc-shop1"_s},
            {u"spec"_s, QJsonObject{{u"http_endpoint"_s, u"https://127.0.0.1:%1"_s.arg(ownPort(fake))}}}};
        return confluentPage(fake, request, isMain(request) ? QJsonArray{registry} : QJsonArray());
    });
    fake.route("GET", "/iam/v2/api-keys/{key}", [](const FakeRequest& request) {
        return FakeReply{200,
                         QJsonObject{{u"id"_s, request.named[u"key"_s]},
                                     {u"spec"_s, QJsonObject{{u"owner"_s, QJsonObject{{u"id"_s, u"sa-4711"_s}}}}}}};
    });
    fake.route("POST", "/iam/v2/api-keys", [&fake](const FakeRequest& request) {
        const QJsonValue spec = request.json[u"spec"];
        if (spec[u"owner"][u"id"].toString().isEmpty())
            return fake.refusal(422, u"The owner is required"_s);
        const QString id = u"KEY-"_s + spec[u"resource"][u"id"].toString();
        return FakeReply{
            202,
            QJsonObject{{u"id"_s, id}, {u"spec"_s, withMember(spec.toObject(), u"secret"_s, listings::kUserPassword)}}};
    });
    fake.route("DELETE", "/iam/v2/api-keys/{key}", [](const FakeRequest&) { return FakeReply{204}; });
}

void addMskListings(FakeProvider& fake) {
    fake.route("GET", "/api/v2/clusters", [&fake](const FakeRequest& request) {
        const QString token = u"a+b/c="_s;
        if (request.query.value(u"nextToken"_s) == token)
            return FakeReply{200, QJsonObject{{u"clusterInfoList"_s,
                                               QJsonArray{QJsonObject{
                                                   {u"clusterArn"_s, fake.cluster().replace(u"orders"_s, u"staging"_s)},
                                                   {u"clusterName"_s, u"staging"_s},
                                                   {u"clusterType"_s, u"SERVERLESS"_s},
                                                   {u"state"_s, u"CREATING"_s}}}}}};
        const QJsonObject provisioned{
            {u"brokerNodeGroupInfo"_s, QJsonObject{{u"instanceType"_s, u"kafka.m7g.large"_s}}},
            {u"currentBrokerSoftwareInfo"_s, QJsonObject{{u"kafkaVersion"_s, u"3.9.x"_s}}}};
        const QJsonObject orders{{u"clusterArn"_s, fake.cluster()},
                                 {u"clusterName"_s, u"orders"_s},
                                 {u"clusterType"_s, u"PROVISIONED"_s},
                                 {u"state"_s, u"ACTIVE"_s},
                                 {u"provisioned"_s, provisioned}};
        return FakeReply{200, QJsonObject{{u"clusterInfoList"_s, QJsonArray{orders}}, {u"nextToken"_s, token}}};
    });
    fake.route("GET", "/v1/clusters/{cluster}/bootstrap-brokers", [&fake](const FakeRequest& request) {
        QJsonObject servers;
        if (request.named[u"cluster"_s] == fake.cluster())
            for (const char* kind : {"", "Tls", "SaslScram", "SaslIam", "PublicSaslIam"})
                servers.insert(u"bootstrapBrokerString"_s + QLatin1String(kind), fake.servers());
        return FakeReply{200, servers};
    });
}

} // namespace

QJsonObject FakeProvider::aivenService(bool withSecrets) const {
    const auto secret = [withSecrets](const QString& value) { return withSecrets ? value : u"<redacted>"_s; };
    const auto kafka = aivenComponent(u"kafka"_s, listedHost(*this), listedPort(*this));
    auto service = aivenSummary(cluster(), u"kafka"_s, u"RUNNING"_s);
    service.insert(u"components"_s, QJsonArray{withMember(kafka, u"kafka_authentication_method"_s, u"certificate"_s),
                                               withMember(kafka, u"kafka_authentication_method"_s, u"sasl"_s),
                                               aivenComponent(u"schema_registry"_s, u"127.0.0.1"_s, ownPort(*this))});
    service.insert(u"users"_s, QJsonArray{QJsonObject{{u"username"_s, u"avnadmin"_s},
                                                      {u"type"_s, u"primary"_s},
                                                      {u"password"_s, secret(listings::kUserPassword)},
                                                      {u"access_cert"_s, certificates().certificate},
                                                      {u"access_key"_s, secret(certificates().key)}}});
    service.insert(u"user_config"_s,
                   QJsonObject{{u"kafka_version"_s, u"3.9"_s}, {u"ip_filter"_s, QJsonArray{u"0.0.0.0/0"_s}}});
    service.insert(u"service_integrations"_s, QJsonArray{QJsonObject{{u"integration_type"_s, u"kafka_connect"_s},
                                                                     {u"source_service"_s, cluster()},
                                                                     {u"dest_project"_s, project()},
                                                                     {u"dest_service"_s, u"workers"_s}}});
    return service;
}

void listings::addRoutes(FakeProvider& fake) {
    switch (fake.provider()) {
    case FakeProvider::Provider::Heroku:
        return addHerokuListings(fake);
    case FakeProvider::Provider::Aiven:
        return addAivenListings(fake);
    case FakeProvider::Provider::Ovh:
        return addOvhListings(fake);
    case FakeProvider::Provider::Confluent:
        return addConfluentListings(fake);
    case FakeProvider::Provider::Msk:
        return addMskListings(fake);
    }
}

} // namespace tests
