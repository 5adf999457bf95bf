// Creating a topic and sending a message with a key and a header takes at most six clicks, and is verified with kcat.
#include "tests/app/workspace_rig.h"
#include "tests/support/test_registry.h"

#include <QPlainTextEdit>

using namespace Qt::StringLiterals;

class FirstMessageTest : public QObject {
    Q_OBJECT
    static constexpr int kClicksMax = 6;

    /// Types wherever the focus is, once it has reached the field with this name.
    static void typeInto(const QString& name, const QString& text) {
        UNTIL(QApplication::focusWidget() != nullptr && QApplication::focusWidget()->accessibleName() == name);
        QTest::keyClicks(QApplication::focusWidget(), text);
    }

private slots:
    void createATopicAndSendAMessage() {
        tests::WorkspaceRig::attempt([](tests::WorkspaceRig& rig) {
            const QString cluster = rig.startCluster(u"first"_s);
            rig.openWindow();
            rig.createTopic(cluster, u"other"_s, 1);
            rig.main().go({cluster, u"overview"_s, {}, {}});
            tests::CountingUser user(rig.desk());
            const auto clickInto = [&user](QWidget* field) {
                QTest::mouseClick(field, Qt::LeftButton);
                ++user.steps;
            };

            user.open(u"Topics"_s);
            user.press(u"Create topic"_s);
            typeInto(u"Name"_s, u"greetings"_s);
            user.press(u"Create and send…"_s);
            typeInto(u"Key"_s, u"G-1"_s);
            clickInto(rig.find<QLineEdit>(u"Header name"_s));
            typeInto(u"Header name"_s, u"source"_s);
            QTest::keyClick(QApplication::focusWidget(), Qt::Key_Tab);
            typeInto(u"Header value"_s, u"desk"_s);
            clickInto(rig.find<QPlainTextEdit>(u"Value"_s)->viewport());
            typeInto(u"Value"_s, u"Hello"_s);
            user.press(u"Send"_s);
            user.read(u"Sent a message to greetings"_s);

            qInfo("%d clicks", user.steps);
            QVERIFY(user.steps <= kClicksMax);
            QCOMPARE(rig.kcat(cluster, u"-C -e -q -t greetings -f %k|%h|%s"_s.split(u' ')), "G-1|source=desk|Hello");
        });
    }
};

SAMSA_TEST(FirstMessageTest)
#include "first_message_test.moc"
