// Serves the stand-ins of all five providers on loopback until its standard input ends. It first prints one line of
// JSON with their addresses, logins and certificates.
//
//     fake_providers [BOOTSTRAP_SERVERS CA_FILE]

#include "tests/support/fake_aiven.h"
#include "tests/support/fake_heroku.h"
#include "tests/support/fake_ovh.h"

#include <QFile>
#include <QJsonDocument>
#include <cstdio>

int main(int argc, char** argv) {
    using namespace Qt::StringLiterals;
    using tests::FakeProvider;
    tests::FakeHeroku heroku;
    tests::FakeHeroku sharedHeroku;
    sharedHeroku.setPrefix(u"river-123."_s);
    tests::FakeAiven aiven;
    tests::FakeOvh ovh;
    FakeProvider confluent(FakeProvider::Provider::Confluent);
    FakeProvider msk(FakeProvider::Provider::Msk);
    QJsonObject all{{u"token"_s, FakeProvider::kToken},
                    {u"sharedHerokuUrl"_s, sharedHeroku.url()},
                    {u"key"_s, FakeProvider::kKey},
                    {u"secret"_s, FakeProvider::kSecret},
                    {u"consumerKey"_s, FakeProvider::kConsumerKey},
                    {u"certificate"_s, msk.certificates().certificate},
                    {u"privateKey"_s, msk.certificates().key}};
    for (FakeProvider* fake : std::initializer_list<FakeProvider*>{&heroku, &aiven, &ovh, &confluent, &msk}) {
        if (QFile authority(argc == 3 ? QFile::decodeName(argv[2]) : QString());
            argc == 3 && authority.open(QIODevice::ReadOnly)) {
            auto certificates = fake->certificates();
            certificates.authority = QString::fromLatin1(authority.readAll());
            fake->setCertificates(certificates);
            fake->setServers(QString::fromLocal8Bit(argv[1]));
        }
        all.insert(
            providerId(fake->provider()),
            QJsonObject{{u"url"_s, fake->url()}, {u"project"_s, fake->project()}, {u"cluster"_s, fake->cluster()}});
    }
    std::puts(QJsonDocument(all).toJson(QJsonDocument::Compact).constData());
    std::fflush(stdout);
    while (std::getchar() != EOF) {
    }
    return 0;
}
