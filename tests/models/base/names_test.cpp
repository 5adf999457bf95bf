#include "models/base/names.h"

#include "tests/support/test_registry.h"

#include <QTest>

using namespace Qt::StringLiterals;

class NamesTest : public QObject {
    Q_OBJECT

private slots:
    void topicsHaveOneOwner() {
        using enum models::TopicOwner;
        for (const auto& [name, owner] :
             QList<std::pair<QString, models::TopicOwner>>{{u"orders"_s, User},
                                                           {u"disconnect-status"_s, User},
                                                           {u"_mine"_s, User},
                                                           {u"orders.internal"_s, User},
                                                           {u"__consumer_offsets"_s, Kafka},
                                                           {u"_schemas"_s, Registry},
                                                           {u"connect-cluster-offsets"_s, Connect},
                                                           {u"docker-connect-status"_s, Connect},
                                                           {u"mm2-offset-syncs.east.internal"_s, MirrorMaker},
                                                           {u"east.checkpoints.internal"_s, MirrorMaker},
                                                           {u"_confluent-metrics"_s, Vendor},
                                                           {u"__amazon_msk_canary"_s, Vendor}})
            QVERIFY2(models::ownerOfTopic(name) == owner, qPrintable(name));
        QVERIFY(!models::internalTopicPatterns().join(u' ').contains(u','));
    }

    void aQuestionMarkIsOneCharacter() {
        QVERIFY(models::matchesGlob(u"gr??e.*", u"größe.eu"));
        QVERIFY(!models::matchesGlob(u"gr????e", u"größe"));
        QVERIFY(!models::matchesGlob(u"a?", u"ab", true) && models::matchesGlob(u"*a?", u"aa?", true));
        QVERIFY(!models::matchesGlob(u"a.[b]*", u"axb"));
    }

    void secretsAreKnownInAnySpelling() {
        for (const char16_t* name : {u"api.key", u"apiKey", u"AWS_SECRET_ACCESS_KEY", u"sasl.jaas.config",
                                     u"basic.auth.user.info", u"db.pwd2"})
            QVERIFY2(models::namesSecret(name), qPrintable(QString::fromUtf16(name)));
        for (const char16_t* name :
             {u"key.converter", u"ssl.key.location", u"basic.auth.credentials.source", u"topics"})
            QVERIFY2(!models::namesSecret(name), qPrintable(QString::fromUtf16(name)));
    }
};

SAMSA_TEST(NamesTest)
#include "names_test.moc"
