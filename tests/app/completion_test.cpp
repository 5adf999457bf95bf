// The help of every operation, and the man pages and the bash completion that are made from it.
#include "app/commands/help.h"
#include "models/workbench/all_operations.h"
#include "tests/support/cluster_home.h"
#include "tests/support/command.h"
#include "tests/support/test_registry.h"

#include <QFileInfo>
#include <QTcpServer>
#include <QTest>

using namespace Qt::StringLiterals;

class CompletionTest : public QObject {
    Q_OBJECT

    /// What bash offers at the end of the line, whose words contain no spaces.
    [[nodiscard]] QStringList offered(const QString& line) const {
        const QString script = uR"(PATH=$1:$PATH; source "$2"; COMP_LINE=$3; COMP_POINT=${#3}; shift 3
            COMP_WORDS=("$@"); COMP_CWORD=$(($# - 1))
            _samsa samsa "${COMP_WORDS[-1]}" "${COMP_WORDS[-2]}"; printf '%s\n' "${COMPREPLY[@]}")"_s;
        const auto outcome = tests::run(u"bash"_s, QStringList{u"-c"_s, script, u"bash"_s,
                                                               QFileInfo(QStringLiteral(SAMSA_TEST_PROGRAM)).path(),
                                                               m_home->path() + u"/completion/samsa.bash"_s, line} +
                                                       line.split(u' '));
        return QString::fromUtf8(outcome.out + outcome.err).split(u'\n', Qt::SkipEmptyParts);
    }

    std::unique_ptr<tests::ClusterHome> m_home;

private slots:
    void initTestCase() {
        m_home = std::make_unique<tests::ClusterHome>();
        qunsetenv("SAMSA_BROKER");
        const auto made = tests::run(QStringLiteral(SAMSA_TEST_PYTHON),
                                     {QStringLiteral(SAMSA_SOURCE_DIR "/app/install/help_pages.py"),
                                      QStringLiteral(SAMSA_TEST_PROGRAM), m_home->path()});
        QVERIFY2(made.code == 0, made.err);
    }
    void cleanupTestCase() { m_home.reset(); }

    void everyOperationIsDocumentedAndCompleted() {
        const auto overview = tests::samsa({u"help"_s, u"commands"_s}).out;
        const QStringList commands = offered(u"samsa "_s);
        for (const auto& operation : models::workbench::allOperations().operations()) {
            if (!app::commands::listedInstead(operation.id).isEmpty())
                continue;
            QVERIFY2(overview.contains("samsa " + operation.noun().toUtf8()) && commands.contains(operation.noun()),
                     qPrintable(operation.id));
            QVERIFY2(offered(u"samsa %1 "_s.arg(operation.noun())).contains(operation.verb()),
                     qPrintable(operation.id));
            QFile page(u"%1/man/samsa-%2.1"_s.arg(m_home->path(), operation.noun()));
            QVERIFY(page.open(QIODevice::ReadOnly));
            const QString manual = QString::fromUtf8(page.readAll()).remove(u'\\');
            QVERIFY2(manual.contains(u".nf\nsamsa "_s + operation.id), qPrintable(operation.id));
            const QStringList options = offered(u"samsa %1 --"_s.arg(operation.id));
            QCOMPARE(options.size(), QSet<QString>(options.begin(), options.end()).size());
            QCOMPARE(options.contains(u"--plan"_s), operation.change != nullptr);
            for (const auto& parameter : operation.parameters) {
                const bool isSecret = parameter.type == models::operations::Parameter::Type::Secret;
                QVERIFY2(parameter.positional || (parameter.name == u"since" && options.contains(u"--from"_s)) ||
                             options.contains((isSecret ? u"--%1-file"_s : u"--%1"_s).arg(parameter.name)),
                         qPrintable(operation.id + u' ' + parameter.name));
            }
        }
        QCOMPARE(offered(u"samsa replay --to-or"_s), QStringList{u"--to-original"_s});
        QCOMPARE(offered(u"samsa help first"_s), QStringList{u"first-steps"_s});
        QCOMPARE(offered(u"samsa help manual send generate"_s), QStringList{u"generate-test-data"_s});
        QCOMPARE(offered(u"samsa mcp --al"_s), QStringList{u"--allow-changes"_s});
    }

    void namesComeFromTheCluster() {
        const QString port = QString::number(tests::ClusterHome::freePorts());
        QCOMPARE(tests::samsa(u"cluster up dev --brokers 1 --port %1"_s.arg(port).split(u' ')).code, 0);
        QCOMPARE(tests::samsa(u"topic create orders -c dev -y"_s.split(u' ')).code, 0);
        QCOMPARE(tests::samsa(u"topic send orders one -c dev -y"_s.split(u' ')).code, 0);
        const QString odd = u"bill $(echo x) `y` *;'z'"_s;
        QCOMPARE(tests::run(u"kcat"_s, {u"-b"_s, u"127.0.0.1:"_s + port, u"-X"_s, u"auto.offset.reset=earliest"_s,
                                        u"-e"_s, u"-G"_s, odd, u"orders"_s})
                     .code,
                 0);

        QCOMPARE(offered(u"samsa topic list -c d"_s), QStringList{u"dev"_s});
        QCOMPARE(offered(u"samsa topic describe -c dev or"_s), QStringList{u"orders"_s});
        QCOMPARE(offered(u"samsa topic set -c dev other,or"_s), QStringList{u"other,orders"_s});
        QCOMPARE(offered(u"samsa search -c dev -t or"_s), QStringList{u"orders"_s});
        QCOMPARE(offered(u"samsa replay --to-cluster dev --to-topic or"_s), QStringList{u"orders"_s});
        const QStringList groups = offered(u"samsa group describe -c dev bi"_s);
        QCOMPARE(groups.size(), 1);
        QCOMPARE(tests::run(u"bash"_s, {u"-c"_s, u"printf %s "_s + groups.first()}).out, odd.toUtf8());
    }

    void failuresAreSilent() {
        QTcpServer silent;
        QVERIFY(silent.listen(QHostAddress::LocalHost));
        for (const auto& cluster : {QString(), u"-c nowhere"_s, u"-b 127.0.0.1:%1"_s.arg(silent.serverPort())}) {
            const auto outcome = tests::samsa({u"__complete"_s, u"samsa topic describe %1 or"_s.arg(cluster)});
            QCOMPARE(outcome.code, 0);
            QCOMPARE(outcome.out + outcome.err, QByteArray());
        }
    }
};

SAMSA_TEST(CompletionTest)
#include "completion_test.moc"
