// The page on rules that are made up: questions and answers, forms and plans, and what it says where nothing can be shown.
#include "models/access/client_settings.h"
#include "models/access/effects.h"
#include "models/audit/audit_log.h"
#include "models/client/properties_file.h"
#include "models/workbench/session_target.h"
#include "tests/support/ruled_cluster.h"
#include "tests/support/session_filler.h"
#include "tests/support/test_registry.h"
#include "tests/ui/access/access_rig.h"
#include "ui/access/question_panel.h"
#include "ui/access/user_dialog.h"
#include "ui/theme/style.h"
#include "ui/widgets/label.h"
#include "ui/widgets/state_view.h"
#include "ui/widgets/table_view.h"

#include <QCheckBox>
#include <QComboBox>
#include <QCompleter>
#include <QFileDialog>
#include <QLineEdit>
#include <QSignalSpy>

using namespace models;
using namespace Qt::StringLiterals;
using client::AclOperation;
using client::AclPattern;
using client::AclPermission;
using client::AclResource;
using client::AclRule;
using models::access::AccessService;
using session::SessionFiller;
using tests::AccessContext;
using tests::dialogOver;
using tests::fieldNamed;
using tests::press;
using tests::trigger;

namespace {

const QString kHostile = u"User:<img src=file:///etc/passwd><b>x</b> \u202E%1"_s;

AclRule topicRule(const QString& principal, AclOperation operation, const QString& name, AclPattern pattern = AclPattern::Literal, AclPermission permission = AclPermission::Allow) {
    return {AclResource::Topic, name, pattern, principal, u"*"_s, operation, permission};
}

bool showsText(const QWidget& in, const QString& text) {
    return std::ranges::any_of(in.findChildren<QLabel*>(), [&text](const QLabel* label) {
        return label->isVisible() && label->text().contains(text);
    });
}

/// The test's cluster does not say that it denies by default, so deleting a topic's last ACL is a possible leak.
bool allowLeak(QWidget& plan) {
    for (auto* box : plan.findChildren<QCheckBox*>())
        if (box->text() == u"Allow this data to be exposed") {
            box->setChecked(true);
            return true;
        }
    return false;
}

/// A connected session without a cluster, the rules of a made-up one, and the page.
struct Rig {
    QTemporaryDir directory;
    audit::AuditLog audit{store::Database::open(directory.filePath(u"t.db"_s)).value()};
    std::shared_ptr<tests::RuledCluster> cluster = std::make_shared<tests::RuledCluster>();
    bool readOnly = false;
    std::unique_ptr<session::ClusterSession> session;
    std::unique_ptr<changes::ChangeService> service;
    AccessContext context;
    QWidget window;
    ui::shell::Page* page = nullptr;
    QString kind;

    explicit Rig(const QString& pageKind = u"access"_s)
        : kind(pageKind) {
        session::SessionConfig config;
        config.key = u"7"_s;
        config.name = u"payments"_s;
        config.client.bootstrapServers = u"127.0.0.1:1"_s;
        session = std::make_unique<session::ClusterSession>(config);
        changes::Target target = models::workbench::targetOf(session.get());
        target.locked = [this] {
            return readOnly ? std::optional(Error{ErrorCode::ReadOnly, {}, u"the connection is read-only"_s})
                            : std::nullopt;
        };
        auto backends = std::make_shared<operations::Backends>();
        backends->provide<wire::AdminClient>(
            [fake = cluster]() -> Result<std::shared_ptr<wire::AdminClient>> { return fake; });
        target.connected = [] { return true; };
        target.backends = [backends] { return backends; };
        service = std::make_unique<changes::ChangeService>(target, &audit);
        if (kind == u"users")
            page = new ui::access::UsersPage(context, session.get(), service.get(), &window);
        else
            page = new ui::access::AccessPage(context, session.get(), service.get(), &window);
        access()->setSource(
            [this](const client::ClientConfig&, const std::function<void(models::access::AccessResults)>& answer) {
                answer({cluster->acls(), cluster->scramUsers()});
            });
        auto* layout = new QVBoxLayout(&window);
        layout->addWidget(page);
        window.resize(1200, 800);
    }
    ~Rig() { delete page; }
    [[nodiscard]] AccessService* access() const { return page->findChild<AccessService*>(); }
    void connectNow() {
        session::TopicsSnapshot topics;
        for (const auto& name : {u"orders"_s, u"payments"_s}) {
            session::Topic topic;
            topic.name = name;
            topics.rowOfName.insert(name, static_cast<int>(topics.topics.size()));
            topics.topics.append(topic);
        }
        SessionFiller::show(*session, {}, topics, {}, 1);
        SessionFiller::setState(*session, session::SessionState::Connected);
    }
    bool show() {
        page->open({u"7"_s, kind, {}, {}});
        window.show();
        connectNow();
        return QTest::qWaitFor([this] { return access()->rulesState() != models::access::PartState::Unknown; }, 5000);
    }
    [[nodiscard]] ui::widgets::TableView* table(const QString& name) const { return fieldNamed<ui::widgets::TableView>(*page, name); }
    [[nodiscard]] QString stateTitle() const {
        for (auto* state : page->findChildren<ui::widgets::StateView*>())
            if (state->isVisible())
                return state->findChild<ui::widgets::PlainLabel*>()->text();
        return {};
    }
};

} // namespace

class AccessPageTest : public QObject {
    Q_OBJECT
private slots:
    void initTestCase() { ui::theme::install(ui::theme::make(ui::theme::Scheme::Light)); }

    void aTopicAloneTellsWhoMayUseIt() {
        Rig rig;
        auto nearby = topicRule(u"User:cron"_s, AclOperation::Write, u"orders"_s);
        nearby.host = u"192.0.2.7"_s;
        rig.cluster->rules = {
            nearby, topicRule(u"User:shop"_s, AclOperation::All, u"ord"_s, AclPattern::Prefixed),
            topicRule(u"User:*"_s, AclOperation::Read, u"orders"_s),
            topicRule(u"User:guest"_s, AclOperation::Read, u"*"_s, AclPattern::Literal, AclPermission::Deny),
            topicRule(u"User:other"_s, AclOperation::Write, u"payments"_s)};
        QVERIFY(rig.show());
        auto* panel = rig.page->findChild<ui::access::QuestionPanel*>();
        fieldNamed<QLineEdit>(*panel, u"Name of the resource"_s)->setText(u"orders"_s);
        QCOMPARE(panel->answer(), u"Read: everyone, User:cron, User:shop, but not User:guest\n"
                                  "Write: User:cron (from some hosts), User:shop"_s);
        fieldNamed<QLineEdit>(*panel, u"Name of the resource"_s)->setText(u"pay*"_s);
        QVERIFY2(panel->answer().contains(u"Write: User:other (only payments)"), qPrintable(panel->answer()));
        panel->setSuperUsers(QStringList{u"User:admin"_s});
        fieldNamed<QLineEdit>(*panel, u"Principal"_s)->setText(u"admin"_s);
        QVERIFY(panel->answer().startsWith(u"User:admin is a super user"));
    }

    void aQuestionIsAnsweredAndTheRuleNamed() {
        Rig rig;
        rig.cluster->rules = {topicRule(u"User:billing"_s, AclOperation::Write, u"pay"_s, AclPattern::Prefixed),
            topicRule(u"User:billing"_s, AclOperation::Write, u"payments"_s, AclPattern::Literal, AclPermission::Deny), topicRule(u"User:other"_s, AclOperation::Read, u"gone"_s)};
        QVERIFY(rig.show());
        QVERIFY2(rig.context.registry.problems().isEmpty(), qPrintable(rig.context.registry.problems().join(u'\n')));
        auto* panel = rig.page->findChild<ui::access::QuestionPanel*>();
        fieldNamed<QLineEdit>(*panel, u"Principal"_s)->setText(u"billing"_s);
        fieldNamed<QLineEdit>(*panel, u"Name of the resource"_s)->setText(u"payments"_s);
        QCOMPARE(panel->decisions().size(), 8);
        panel->setOperation(AclOperation::Write);
        QVERIFY2(
            panel->answer().startsWith(u"Write is denied by the ACL: Deny User:billing Write on Topic payments."_s),
            qPrintable(panel->answer()));
        QVERIFY(panel->answer().contains(u"1 ACL"_s));
        auto* table = rig.table(u"ACLs"_s);
        QCOMPARE(table->shownCount(), 3);
        QVERIFY(table->currentKey().contains(u"payments"_s)); // looking at an operation marks its rule
        QVERIFY(trigger(rig.context, "access.about"));
        QCOMPARE(table->shownCount(), 2);
        // Where the reader is can be shared.
        const auto place = rig.page->location();
        QCOMPARE(place.name, u"User:billing"_s);
        QCOMPARE(place.view.value(u"operation"_s), u"Write"_s);
        QCOMPARE(place.view.value(u"about"_s), u"1"_s);
        Rig other;
        other.cluster->rules = rig.cluster->rules;
        QVERIFY(other.show());
        QSignalSpy moved(other.page, &ui::shell::Page::locationChanged);
        other.page->open(place);
        QCOMPARE(moved.size(), 0); // Back leads to where the reader came from
        QCOMPARE(other.page->findChild<ui::access::QuestionPanel*>()->answer(), panel->answer());
        QCOMPARE(other.table(u"ACLs"_s)->shownCount(), 2);
        // One rule stands for nothing.
        QStringList pills;
        for (const auto& pill : rig.page->header().pills)
            pills.append(pill.text);
        QVERIFY2(pills.contains(u"1 ACL(s) matching nothing"_s) || pills.contains(u"1 ACL matching nothing"_s),
                 qPrintable(pills.join(u'|')));
    }

    void onlyThePlanSaysWhatADeletionWouldDo() {
        Rig rig;
        rig.cluster->rules = {topicRule(u"User:a"_s, AclOperation::Read, u"*"_s), topicRule(u"User:a"_s, AclOperation::Read, u"orders"_s)};
        QVERIFY(rig.show());
        auto* table = rig.table(u"ACLs"_s);
        QVERIFY(table->selectKey(models::access::keyOf(rig.cluster->rules[0])));
        const auto said = [&rig](const QString& text) {
            for (auto* label : rig.window.findChildren<ui::widgets::PlainLabel*>())
                if (label->isVisible() && label->text().contains(text))
                    return true;
            return false;
        };
        QVERIFY(!said(u"loses"_s));
        QVERIFY(trigger(rig.context, "access.delete"));
        QTRY_VERIFY(said(u"User:a loses Read on Topic payments."_s));
    }

    void aRuleIsAddedChangedAndDeletedByTheForms() {
        Rig rig;
        QVERIFY(rig.show());
        QVERIFY(trigger(rig.context, "access.add"));
        auto* form = dialogOver(rig.window);
        QVERIFY(form);
        QVERIFY(!press(*form, u"Show the plan"_s)); // nobody is named yet
        fieldNamed<QLineEdit>(*form, u"Principal"_s)->setText(u"alice"_s);
        fieldNamed<QLineEdit>(*form, u"Name of the resource"_s)->setText(u"orders"_s);
        QVERIFY(press(*form, u"Show the plan"_s));
        QTRY_VERIFY(dialogOver(rig.window) && dialogOver(rig.window)->accessibleName() == u"Add ACL for User:alice"_s);
        QVERIFY(press(*dialogOver(rig.window), u"Add ACL"_s));
        QTRY_COMPARE(rig.cluster->rules.size(), 1);
        QCOMPARE(rig.cluster->rules[0], topicRule(u"User:alice"_s, AclOperation::Read, u"orders"_s));
        auto* table = rig.table(u"ACLs"_s);
        QTRY_COMPARE(table->shownCount(), 1); // asked again by itself
        QTRY_VERIFY(!dialogOver(rig.window));

        QVERIFY(table->selectKey(models::access::keyOf(rig.cluster->rules[0])));
        QVERIFY(trigger(rig.context, "access.edit"));
        form = dialogOver(rig.window);
        for (auto* box : form->findChildren<QCheckBox*>())
            box->setChecked(box->text() == u"Write"_s);
        QVERIFY(press(*form, u"Show the plan"_s));
        QTRY_VERIFY(dialogOver(rig.window) && dialogOver(rig.window)->accessibleName() == u"Edit ACL of User:alice"_s);
        QVERIFY(press(*dialogOver(rig.window), u"Edit ACL"_s));
        QTRY_COMPARE(rig.cluster->acls().value(), QList<AclRule>{topicRule(u"User:alice"_s, AclOperation::Write, u"orders"_s)});
        QTRY_VERIFY(!dialogOver(rig.window));
        QTRY_VERIFY(table->selectKey(models::access::keyOf(topicRule(u"User:alice"_s, AclOperation::Write, u"orders"_s))));

        QVERIFY(trigger(rig.context, "access.delete"));
        QTRY_VERIFY(dialogOver(rig.window));
        auto* plan = dialogOver(rig.window);
        rig.context.posted.clear();
        QVERIFY(allowLeak(*plan) && press(*plan, u"Delete ACL"_s));
        QTRY_VERIFY(rig.cluster->acls()->isEmpty());
        QTRY_VERIFY(!rig.context.posted.isEmpty());
        QCOMPARE(rig.context.posted.last().actionText, u"Undo"_s);
        rig.context.posted.last().action();
        QTRY_VERIFY(dialogOver(rig.window));
        QVERIFY(press(*dialogOver(rig.window), u"Add ACL"_s));
        QTRY_COMPARE(rig.cluster->acls()->size(), 1);
    }

    void theFormRefusesAnAclThatMatchesNobody() {
        Rig rig;
        QVERIFY(rig.show());
        QVERIFY(trigger(rig.context, "access.add"));
        auto* form = dialogOver(rig.window);
        fieldNamed<QLineEdit>(*form, u"Principal"_s)->setText(u"alice"_s);
        fieldNamed<QLineEdit>(*form, u"Name of the resource"_s)->setText(u"orders"_s);
        fieldNamed<QLineEdit>(*form, u"Host"_s)->setText(u"localhost"_s);
        QVERIFY(!press(*form, u"Show the plan"_s));
        fieldNamed<QLineEdit>(*form, u"Host"_s)->setText(u"127.0.0.1"_s);
        QVERIFY(press(*form, u"Show the plan"_s));
        QTRY_VERIFY(dialogOver(rig.window) && dialogOver(rig.window)->accessibleName() == u"Add ACL for User:alice"_s);
    }

    void aHostIsAskedAboutAsKafkaWritesIt() {
        Rig rig;
        auto denial = topicRule(u"User:a"_s, AclOperation::Read, u"orders"_s, AclPattern::Literal, AclPermission::Deny);
        denial.host = u"127.0.0.1"_s;
        rig.cluster->rules = {topicRule(u"User:a"_s, AclOperation::Read, u"orders"_s), denial};
        QVERIFY(rig.show());
        auto* panel = rig.page->findChild<ui::access::QuestionPanel*>();
        panel->setQuestion({u"User:a"_s, u"/127.0.0.1"_s, AclResource::Topic, u"orders"_s});
        QVERIFY2(panel->answer().startsWith(u"Read from 127.0.0.1 is denied"), qPrintable(panel->answer()));
        fieldNamed<QLineEdit>(*panel, u"Host"_s)->setText(u"localhost"_s);
        QVERIFY(panel->decisions().isEmpty() && panel->answer().contains(u"IP address"));
    }

    void theListedAclsAreExported() {
        Rig rig;
        rig.cluster->rules = {topicRule(u"User:a"_s, AclOperation::Read, u"orders"_s)};
        QVERIFY(rig.show());
        QVERIFY(trigger(rig.context, "access.export"));
        auto* dialog = rig.window.findChild<QFileDialog*>();
        QFile file(rig.directory.filePath(u"acls.csv"_s));
        emit dialog->fileSelected(file.fileName());
        QTRY_VERIFY(!rig.context.posted.isEmpty());
        QVERIFY(file.open(QIODevice::ReadOnly) &&
                file.readAll().endsWith("\nUser:a,TOPIC,LITERAL,orders,READ,ALLOW,*\n"));
    }

    void aLinkOpensTheSentenceOnce() {
        Rig rig;
        QSignalSpy moved(rig.page, &ui::shell::Page::locationChanged);
        rig.page->open({u"7"_s, u"access"_s, {}, {{u"grant"_s, u"orders"_s}}}); // The ACLs are not loaded yet.
        QVERIFY(rig.show());
        QTRY_VERIFY(dialogOver(rig.window) != nullptr);
        QCOMPARE(fieldNamed<QLineEdit>(*dialogOver(rig.window), u"Topic"_s)->text(), u"orders"_s);
        QVERIFY(!moved.isEmpty() && !rig.page->location().view.contains(u"grant"_s));
        QCOMPARE(rig.page->header().actions.last()->text(), u"Give access…"_s);
        dialogOver(rig.window)->dismiss();
        QTRY_VERIFY(rig.window.findChild<ui::widgets::Dialog*>() == nullptr);
        rig.page->hide();
        rig.page->open(rig.page->location());
        rig.page->show();
        QCoreApplication::processEvents();
        QVERIFY(dialogOver(rig.window) == nullptr);
    }

    void aDoubtfulSentenceGoesThroughItsPlan() {
        Rig rig;
        QVERIFY(rig.show());
        QVERIFY(trigger(rig.context, "access.grant"));
        const QPointer form = dialogOver(rig.window);
        QVERIFY(!press(*form, u"Give access"_s));
        fieldNamed<QLineEdit>(*form, u"User"_s)->setText(u"alice"_s);
        fieldNamed<QLineEdit>(*form, u"Topic"_s)->setText(u"orders*"_s);
        QTRY_VERIFY(showsText(*form, u"would cover many names"_s));
        fieldNamed<QLineEdit>(*form, u"Topic"_s)->setText(u"ordrs"_s);
        QTRY_VERIFY(showsText(*form, u"There is no topic ordrs"_s));
        QVERIFY(press(*form, u"Show the plan"_s));
        QTRY_VERIFY(dialogOver(rig.window) != form);
        QVERIFY(rig.cluster->acls()->isEmpty());
        QVERIFY(press(*dialogOver(rig.window), u"Back"_s));
        QCOMPARE(dialogOver(rig.window), form.data());
        QVERIFY(press(*form, u"Write single ACLs…"_s));
        QCOMPARE(fieldNamed<QLineEdit>(*dialogOver(rig.window), u"Principal"_s)->text(), u"User:alice"_s);
        QVERIFY(showsText(*dialogOver(rig.window), u"Allow User:alice Read on Topic ordrs"_s));
    }

    void checkAccessSaysThatAConsumerNeedsItsGroup() {
        Rig rig;
        rig.cluster->rules = {topicRule(u"User:alice"_s, AclOperation::Read, u"orders"_s)};
        QVERIFY(rig.show());
        rig.page->open({u"7"_s, u"access"_s, u"User:alice"_s, {{u"of"_s, u"orders"_s}}});
        QVERIFY(showsText(*rig.page, u"it also needs Read on its group"_s));
    }

    void aClickBesideTheCompletionsReachesTheNextField() {
        Rig rig;
        rig.cluster->rules = {topicRule(u"User:alice"_s, AclOperation::Read, u"orders"_s)};
        QVERIFY(rig.show());
        auto* principal = fieldNamed<QLineEdit>(*rig.page, u"Principal"_s);
        auto* next = fieldNamed<QLineEdit>(*rig.page, u"Name of the resource"_s);
        principal->setFocus();
        QTest::keyClicks(principal, u"al"_s);
        QWidget* list = principal->completer()->popup();
        QTRY_VERIFY(list->isVisible());
        // While the list is open, it gets every click.
        QTest::mousePress(list, Qt::LeftButton, {}, list->mapFromGlobal(next->mapToGlobal(next->rect().center())));
        QVERIFY(!list->isVisible());
        QCOMPARE(rig.window.focusWidget(), next);
        QCOMPARE(principal->text(), u"al"_s);
    }

    void aUserIsAddedAndThePasswordForgotten() {
        Rig rig(u"users"_s);
        QVERIFY(rig.show());
        QVERIFY(trigger(rig.context, "access.addUser"));
        auto* form = dialogOver(rig.window);
        fieldNamed<QLineEdit>(*form, u"User"_s)->setText(u"bob"_s);
        const QPointer<QLineEdit> password = fieldNamed<QLineEdit>(*form, u"Password"_s);
        QVERIFY(password->echoMode() == QLineEdit::Password);
        password->setText(u"canary"_s);
        QVERIFY(!press(*form, u"Show the plan"_s)); // once more, to be sure
        fieldNamed<QLineEdit>(*form, u"Password again"_s)->setText(u"canaryy"_s);
        QVERIFY(!press(*form, u"Show the plan"_s));
        fieldNamed<QLineEdit>(*form, u"Password again"_s)->setText(u"canary"_s);
        QVERIFY(press(*form, u"Show the plan"_s));
        QTRY_VERIFY(dialogOver(rig.window) && dialogOver(rig.window)->accessibleName() == u"Add user bob"_s);
        for (auto* label : rig.window.findChildren<ui::widgets::PlainLabel*>())
            QVERIFY(!label->text().contains(u"canary"_s));
        QVERIFY(press(*dialogOver(rig.window), u"Add user"_s));
        QTRY_COMPARE(rig.cluster->scramUsers()->size(), 1);
        QCOMPARE(rig.cluster->password, QByteArray("canary"));
        QTRY_COMPARE(rig.page->location().view.value(u"selected"_s), u"bob"_s);
        QTRY_VERIFY(!dialogOver(rig.window));
        QVERIFY(!password || password->text().isEmpty());
        QTRY_VERIFY(rig.context.registry.find(u"users.clientSettings"_s)->isEnabled());
        QVERIFY(trigger(rig.context, "users.clientSettings"));
        QTRY_VERIFY(dialogOver(rig.window) != nullptr);
        QVERIFY(press(*dialogOver(rig.window), u"Copy"_s));
        QVERIFY2(rig.context.copied.contains(u"username=\"bob\" password=\"YOUR_PASSWORD\""),
                 qPrintable(rig.context.copied));
    }

    void clientSettingsReadBackAsThatUser() {
        client::ClientConfig connection;
        connection.bootstrapServers = u"localhost:19092"_s;
        connection.set(u"security.protocol"_s, u"SASL_SSL"_s);
        connection.set(u"sasl.password"_s, u"secret-of-admin"_s);
        for (const auto& [library, name] : {std::pair(models::access::ClientLibrary::Java, u"j\u00f6rg \"a\\b\""_s),
                                            {models::access::ClientLibrary::Librdkafka, u"bob"_s}}) {
            const QString text =
                models::access::clientSettings(connection, {name, {{client::ScramMechanism::Sha256, 8192}}}, library);
            QVERIFY(!text.contains(u"secret-of-admin"));
            const auto read = client::readProperties(text).config;
            QCOMPARE(read.bootstrapServers, connection.bootstrapServers);
            QCOMPARE(read.properties.value(u"sasl.username"_s), name);
            QVERIFY(text.contains(u"sasl.mechanism=SCRAM-SHA-256\n") && text.contains(u"=SASL_SSL\n"));
        }
    }

    /// Kafka has a password for each mechanism.
    void anOldPasswordThatStillWorksIsTold() {
        Rig rig(u"users"_s);
        rig.cluster->users = {
            {u"bob"_s, {{client::ScramMechanism::Sha256, 8192}, {client::ScramMechanism::Sha512, 8192}}}};
        QVERIFY(rig.show());
        QVERIFY(rig.table(u"Users"_s)->selectKey(u"bob"_s));
        QVERIFY(trigger(rig.context, "access.password"));
        auto* form = dialogOver(rig.window);
        QVERIFY(form);
        const auto warned = [form] {
            for (auto* label : form->findChildren<ui::widgets::PlainLabel*>())
                if (label->text().startsWith(u"The old password still works with SCRAM-SHA-256"_s))
                    return true;
            return false;
        };
        QVERIFY(warned());
        fieldNamed<QLineEdit>(*form, u"Password"_s)->setText(u"canary"_s);
        fieldNamed<QLineEdit>(*form, u"Password again"_s)->setText(u"canary"_s);
        QVERIFY(warned() && press(*form, u"Show the plan"_s));
    }

    void allSelectedAclsAreDeleted() {
        Rig rig;
        for (const auto& topic : {u"orders"_s, u"payments"_s, u"refunds"_s})
            rig.cluster->rules.append(topicRule(u"User:a"_s, AclOperation::Read, topic));
        QVERIFY(rig.show());
        auto* table = rig.table(u"ACLs"_s);
        QTRY_VERIFY(table->selectKey(models::access::keyOf(rig.cluster->rules[0])));
        table->selectAll();
        QVERIFY(trigger(rig.context, "access.delete"));
        QTRY_VERIFY(dialogOver(rig.window));
        QVERIFY(allowLeak(*dialogOver(rig.window)) && press(*dialogOver(rig.window), u"Delete ACLs"_s));
        QTRY_VERIFY(rig.cluster->acls()->isEmpty());
    }

    void aLockedConnectionOnlyPreviews() {
        Rig rig;
        rig.readOnly = true;
        rig.cluster->rules = {topicRule(u"User:a"_s, AclOperation::Read, u"orders"_s)};
        QVERIFY(rig.show());
        QVERIFY(rig.context.registry.find(u"access.add"_s)->isEnabled());
        auto* table = fieldNamed<ui::widgets::TableView>(rig.window, u"ACLs"_s);
        QTRY_VERIFY(table->selectKey(models::access::keyOf(rig.cluster->rules.first())));
        QVERIFY(trigger(rig.context, "access.delete"));
        QTRY_VERIFY(dialogOver(rig.window) && dialogOver(rig.window)->accessibleName() == u"Delete ACL of User:a"_s);
        QVERIFY(!press(*dialogOver(rig.window), u"Delete ACL"_s));
        QCOMPARE(rig.cluster->acls()->size(), 1);
        QVERIFY(rig.context.registry.find(u"access.export"_s)->isEnabled());
    }

    void aLockedConnectionGivesNoAccess() {
        Rig rig;
        rig.readOnly = true;
        rig.cluster->rules = {topicRule(u"User:a"_s, AclOperation::Read, u"orders"_s)};
        QVERIFY(rig.show());
        rig.page->open({u"7"_s, u"access"_s, {}, {{u"grant"_s, u"orders"_s}}});
        QTRY_VERIFY(dialogOver(rig.window) != nullptr);
        fieldNamed<QComboBox>(*dialogOver(rig.window), u"Access"_s)->setCurrentText(u"write to"_s);
        fieldNamed<QLineEdit>(*dialogOver(rig.window), u"User"_s)->setText(u"bob"_s);
        QVERIFY(press(*dialogOver(rig.window), u"Give access"_s));
        QTRY_COMPARE(dialogOver(rig.window)->accessibleName(), u"Give bob access to orders"_s);
        QVERIFY(!press(*dialogOver(rig.window), u"Create login and give access"_s));
        QVERIFY(rig.cluster->scramUsers()->isEmpty());
    }

    void statesAreToldAsTheyAre() {
        Rig rig;
        QVERIFY(rig.show());
        QCOMPARE(rig.stateTitle(), u"No ACLs yet"_s);
        rig.access()->take({fail(ErrorCode::Unsupported, u"ACLs"_s, u"No Authorizer is configured."_s, 54), QList<client::ScramUser>()});
        QCOMPARE(rig.stateTitle(), u"payments has no authorizer"_s);
        QVERIFY(!trigger(rig.context, "access.add"));
        QTRY_VERIFY(press(*rig.page, u"Copy the broker settings"_s));
        QVERIFY(rig.context.copied.contains(u"\nauthorizer.class.name=org.apache.kafka."));
        Rig users(u"users"_s);
        QVERIFY(users.show());
        users.access()->take({fail(ErrorCode::Unsupported, u"ACLs"_s, u"No Authorizer is configured."_s, 54),
                              QList<client::ScramUser>()});
        QVERIFY(users.context.registry.find(u"access.addUser"_s)->isEnabled()); // Users need no authorizer.
        rig.access()->take({fail(ErrorCode::NotAuthorized, u"ACLs"_s, u"Cluster authorization failed."_s, 31), fail(ErrorCode::NotAuthorized, u"users"_s, u"Cluster authorization failed."_s, 31)});
        QCOMPARE(rig.stateTitle(), u"You are not allowed to see the ACLs"_s);
        rig.access()->take({fail(ErrorCode::TimedOut, u"ACLs"_s, u"timed out"_s), fail(ErrorCode::TimedOut, u"users"_s, u"timed out"_s)});
        QCOMPARE(rig.stateTitle(), u"Could not load the ACLs"_s);
        // Once known they stay, marked with their age.
        rig.access()->take({QList<AclRule>{topicRule(u"User:a"_s, AclOperation::Read, u"orders"_s)}, QList<client::ScramUser>()});
        rig.access()->take({fail(ErrorCode::TimedOut, u"ACLs"_s, u"timed out"_s), fail(ErrorCode::TimedOut, u"users"_s, u"timed out"_s)});
        QVERIFY(rig.table(u"ACLs"_s)->isVisible());
        const auto aged = [&rig] {
            for (auto* label : rig.page->findChildren<ui::widgets::PlainLabel*>())
                if (label->isVisible() && label->text().startsWith(u"As of "_s))
                    return true;
            return false;
        };
        QVERIFY(aged());
        // So are they while nobody can be asked.
        rig.access()->take(
            {QList<AclRule>{topicRule(u"User:a"_s, AclOperation::Read, u"orders"_s)}, QList<client::ScramUser>()});
        QVERIFY(!aged());
        SessionFiller::setState(*rig.session, session::SessionState::Stale,
                                {ErrorCode::Unreachable, {}, u"Connection refused"_s, 0});
        QVERIFY(aged());
        SessionFiller::setState(*rig.session, session::SessionState::Connecting);
        SessionFiller::setState(*rig.session, session::SessionState::Failed, {ErrorCode::Unreachable, {}, u"Connection refused"_s, 0});
        QCOMPARE(rig.stateTitle(), u"payments is not responding"_s);
    }

    void hostileNamesAreText() {
        Rig rig;
        rig.cluster->rules = {topicRule(kHostile, AclOperation::Read, u"<b>t</b>"_s)};
        rig.cluster->users = {{u"<b>bob</b>"_s, {{client::ScramMechanism::Sha512, 8192}}}};
        QVERIFY(rig.show());
        QVERIFY(rig.table(u"ACLs"_s)->selectKey(models::access::keyOf(rig.cluster->rules[0])));
        QVERIFY(trigger(rig.context, "access.ask"));
        QVERIFY(rig.page->findChild<ui::access::QuestionPanel*>()->answer().contains(models::access::shown(kHostile)));
        for (auto* label : rig.page->findChildren<QLabel*>())
            QVERIFY(!label->text().contains(QChar(0x202E)));
        QVERIFY(trigger(rig.context, "access.edit"));
        for (auto* label : rig.window.findChildren<QLabel*>())
            QVERIFY2(label->textFormat() == Qt::PlainText || !Qt::mightBeRichText(label->text()), qPrintable(label->text()));
        dialogOver(rig.window)->dismiss();
    }
};

SAMSA_TEST(AccessPageTest)
#include "access_page_test.moc"
