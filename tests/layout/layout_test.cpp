// Who may include whom: reads every #include of the tree and compares it with the table of the architecture.
#include "tests/support/test_registry.h"

#include <QDirIterator>
#include <QFile>
#include <QMap>
#include <QRegularExpression>
#include <QSet>
#include <QTest>

namespace {

using namespace Qt::StringLiterals;

QString root() { return QStringLiteral(SAMSA_SOURCE_DIR); }

struct Source {
    QString path; ///< from the repository root
    QStringList lines;
};

QList<Source> sources() {
    QList<Source> all;
    for (const auto& top : {"app", "ui", "models", "embedded-broker"}) {
        QDirIterator it(root() + u'/' + QLatin1String(top), {u"*.h"_qs, u"*.cpp"_qs}, QDir::Files, QDirIterator::Subdirectories);
        while (it.hasNext()) {
            const QString file = it.next();
            QFile handle(file);
            if (!handle.open(QIODevice::ReadOnly))
                continue;
            all.append({QDir(root()).relativeFilePath(file), QString::fromUtf8(handle.readAll()).split(u'\n')});
        }
    }
    return all;
}

/// "embedded-broker/storage/log.h" -> "embedded-broker/storage"; "app/main.cpp" -> "app"
QString libraryOf(const QString& path) {
    const QStringList parts = path.split(u'/');
    return parts.size() > 2 ? parts[0] + u'/' + parts[1] : parts[0];
}

/// Steps of the broker, lowest first; names on one step do not include each other.
const QList<QStringList>& brokerSteps() {
    static const QList<QStringList> steps{{u"platform"_s},
                                          {u"base"_qs},
                                          {u"protocol"_qs, u"net"_qs, u"security"_qs, u"settings"_qs, u"control"_s},
                                          {u"storage"_qs, u"faults"_s, u"inspect"_s},
                                          {u"raft"_qs},
                                          {u"metadata"_qs},
                                          {u"replication"_qs},
                                          {u"groups"_qs, u"transactions"_qs, u"share"_s},
                                          {u"handlers"_qs},
                                          {u"node"_qs, u"lab"_s},
                                          {u"cluster"_qs},
                                          {u"tools"_qs}};
    return steps;
}

int brokerStep(const QString& name) {
    for (int i = 0; i < brokerSteps().size(); ++i)
        if (brokerSteps()[i].contains(name))
            return i;
    return -1;
}

/// The table "The levels of models/" of ARCHITECTURE.md, as "base < yaml < ...".
QString orderOfModels() {
    QFile page(root() + u"/ARCHITECTURE.md"_s);
    if (!page.open(QIODevice::ReadOnly))
        return {};
    static const QRegularExpression level(uR"(^\| \d [a-zA-Z ]+ \| ([a-z, ]+) \|$)"_s,
                                          QRegularExpression::MultilineOption);
    QStringList folders;
    for (const auto& match : level.globalMatch(QString::fromUtf8(page.readAll())))
        folders += match.captured(1).split(u", "_s);
    return folders.join(u" < "_s);
}

/// The folders of models/ and app/, lowest first. Names that are joined by "|" do not include each other.
const QMap<QString, QString> kFolderOrder{
    {u"models"_s, orderOfModels()},
    {u"app"_s, u"common < cli < container|demo|selftest|registry|search|sql|watch|mcp|install < commands < desktop"_s}};

/// For two folders under the same top-level folder. Files directly in app/ are programs, and may include all of it.
QString orderRefusal(const QString& from, const QString& to) {
    if (!from.contains(u'/'))
        return {};
    const QString order = kFolderOrder.value(from.section(u'/', 0, 0));
    const QStringList steps = order.split(u" < "_s);
    const auto stepOf = [&steps](const QString& library) {
        return std::ranges::find_if(
            steps, [&library](const QString& step) { return step.split(u'|').contains(library.section(u'/', 1)); });
    };
    if (stepOf(from) == steps.end() || stepOf(to) == steps.end())
        return u"a folder that the table does not know"_s;
    return stepOf(to) < stepOf(from) ? QString() : u"only folders to the left: "_s + order;
}

/// Empty = allowed, else the rule that is broken.
QString refusal(const QString& from, const QString& to) {
    if (from == to)
        return {};
    const QString fromTop = from.section(u'/', 0, 0);
    const QString toTop = to.section(u'/', 0, 0);
    if (toTop == u"tests")
        return u"the program never includes its tests"_qs;
    if (to == u"embedded-broker/platform")
        return {};
    if (fromTop == toTop && kFolderOrder.contains(fromTop))
        return orderRefusal(from, to);
    if (fromTop == u"embedded-broker") {
        if (toTop != u"embedded-broker")
            return u"the broker never sees models/, ui/ or app/"_qs;
        const int a = brokerStep(from.section(u'/', 1, 1));
        const int b = brokerStep(to.section(u'/', 1, 1));
        if (a < 0 || b < 0)
            return u"a folder that the table does not know"_qs;
        return b < a
                   ? QString()
                   : u"only folders to the left: platform < base < protocol|net|security|settings|control < storage|faults|inspect < raft < metadata < replication < groups|transactions|share < handlers < node|lab < cluster"_qs;
    }
    if (fromTop == u"models") {
        if (toTop == u"embedded-broker") {
            if (to == u"embedded-broker/base")
                return {};
            static const QMap<QString, QStringList> doors{
                {u"models/wire"_qs, {u"embedded-broker/protocol"_qs, u"embedded-broker/security"_qs}},
                {u"models/access"_s, {u"embedded-broker/security"_s}},
                {u"models/providers"_s, {u"embedded-broker/security"_s}},
                {u"models/protobuf"_s, {u"embedded-broker/security"_s}}, // for Base64
                {u"models/serdes"_qs, {u"embedded-broker/protocol"_qs}},
                {u"models/backup"_s, {u"embedded-broker/protocol"_s}},
                {u"models/topics"_qs, {u"embedded-broker/settings"_qs, u"embedded-broker/storage"_s}},
                {u"models/state"_s, {u"embedded-broker/settings"_s}},
                {u"models/localcluster"_qs, {u"embedded-broker/cluster"_qs, u"embedded-broker/inspect"_s}},
                {u"models/lab"_s, {u"embedded-broker/cluster"_s, u"embedded-broker/faults"_s}}};
            return doors.value(from).contains(to)
                       ? QString()
                       : u"of the broker, models/ may use base; wire: protocol, security; protobuf: security; serdes and backup: protocol; topics: settings, storage; state: settings; localcluster: cluster, inspect; lab: cluster, faults"_qs;
        }
        return u"models/ never includes ui/ or app/"_qs;
    }
    if (fromTop == u"ui") {
        if (toTop == u"embedded-broker" || toTop == u"app")
            return u"ui/ sees neither the broker nor app/"_qs;
        if (toTop == u"ui") {
            static const QStringList shared{u"ui/theme"_qs,   u"ui/widgets"_qs, u"ui/charts"_qs, u"ui/shell"_qs,
                                            u"ui/changes"_qs, u"ui/query"_s,    u"ui/masking"_s, u"ui/messages"_s,
                                            u"ui/sending"_s,  u"ui/ticket"_s};
            return shared.contains(to) ? QString() : u"features do not include sibling features"_qs;
        }
        return {};
    }
    return {}; // app is the composition root
}

} // namespace

class LayoutTest : public QObject {
    Q_OBJECT
private slots:
    void includesFollowTheTable() {
        static const QRegularExpression include(u"^\\s*#\\s*include\\s+\"([^\"]+)\""_qs);
        QStringList bad;
        int seen = 0;
        for (const auto& source : sources()) {
            for (int i = 0; i < source.lines.size(); ++i) {
                const auto match = include.match(source.lines[i]);
                if (!match.hasMatch())
                    continue;
                const QString target = match.captured(1);
                if (!target.contains(u'/'))
                    continue; // moc files, generated tables beside their source
                ++seen;
                const QString why = refusal(libraryOf(source.path), libraryOf(target));
                if (!why.isEmpty())
                    bad.append(u"%1:%2 includes %3: %4"_qs.arg(source.path).arg(i + 1).arg(target, why));
            }
        }
        QVERIFY2(seen > 5, "no includes were read: is the source directory right?");
        QVERIFY2(bad.isEmpty(), qPrintable(bad.join(u'\n')));
    }

    void knowsTheTable() {
        // The rules themselves, so that a mistake in them is not a silent pass.
        QVERIFY(refusal(u"embedded-broker/storage"_qs, u"embedded-broker/base"_qs).isEmpty());
        QVERIFY(!refusal(u"embedded-broker/base"_qs, u"embedded-broker/storage"_qs).isEmpty());
        QVERIFY(!refusal(u"embedded-broker/net"_qs, u"embedded-broker/protocol"_qs).isEmpty());
        QVERIFY(!refusal(u"ui/topics"_qs, u"ui/groups"_qs).isEmpty());
        QVERIFY(!refusal(u"ui/topics"_qs, u"embedded-broker/base"_qs).isEmpty());
        QVERIFY(!refusal(u"models/topics"_qs, u"embedded-broker/protocol"_qs).isEmpty());
        QVERIFY(refusal(u"models/wire"_qs, u"embedded-broker/protocol"_qs).isEmpty());
        QVERIFY(refusal(u"models/topics"_s, u"models/changes"_s).isEmpty());
        QVERIFY(!refusal(u"models/changes"_s, u"models/topics"_s).isEmpty());
        QVERIFY(!refusal(u"models/unlisted"_s, u"models/base"_s).isEmpty());
        QVERIFY(!refusal(u"app/registry"_s, u"app/demo"_s).isEmpty());
        QVERIFY(!refusal(u"app/watch"_s, u"app/desktop"_s).isEmpty());
        QVERIFY(refusal(u"models/topics"_qs, u"embedded-broker/settings"_qs).isEmpty());
    }

    /// Libraries that one folder alone may know.
    void librariesStayBehindTheirDoor_data() {
        QTest::addColumn<QString>("header");
        QTest::addColumn<QStringList>("allowed");
        QTest::newRow("Qt in the broker") << u"^\\s*#\\s*include\\s+<Q[A-Za-z]+"_qs << QStringList{u"models"_qs, u"ui"_qs, u"app"_qs};
        QTest::newRow("librdkafka") << u"<librdkafka/"_qs
                                    << QStringList{u"models/client"_qs, u"app/common"_s, u"app/demo"_qs,
                                                   u"app/registry"_qs, u"app/selftest"_s};
        QTest::newRow("SQLite") << u"<sqlite3\\.h>"_qs << QStringList{u"models/store"_s, u"models/sql"_s};
        QTest::newRow("libprotobuf") << u"<google/protobuf/"_qs
                                     << QStringList{u"models/protobuf"_s, u"models/serdes"_qs};
        QTest::newRow("QtKeychain") << u"<qt6keychain/"_qs << QStringList{u"models/secrets"_qs};
        QTest::newRow("QCustomPlot") << u"qcustomplot\\.h"_qs << QStringList{u"ui/charts"_qs};
        QTest::newRow("approved plans are made by changes alone") << u"ApprovedPlan\\s*(\\w+\\s*)?[({]\\s*[A-Za-z]"_qs << QStringList{u"models/changes"_qs, u"models/client"_qs};
        QTest::newRow("one place decides how a message is sent")
            << uR"(BulkProducer::open\(|BatchProducer::open\()"_s
            << QStringList{u"models/sending"_s, u"models/client"_s, u"models/wire"_s};
        QTest::newRow("only a restore writes stored batches")
            << u"wire/batch_writer\\.h"_s << QStringList{u"models/backup"_s, u"models/wire"_s};
        QTest::newRow("one HTTP client") << u"<curl/"_s << QStringList{u"models/http"_s};
        QTest::newRow("one way to run background work")
            << uR"(\)\.detach\(|globalInstance\(\)->start|QtConcurrent::run)"_s
            << QStringList{u"models/base"_s, u"embedded-broker"_s};
        QTest::newRow("continuations go through task::then") << uR"(^[^/]*\.then\()"_s << QStringList{u"models/base"_s};
        QTest::newRow("one place checks the lock")
            << uR"(\block(On|ById)\()"_s << QStringList{u"models/connections"_s, u"models/workbench"_s};
        QTest::newRow("one table of internal topics")
            << u"\"(_schemas\"|_confluent|connect-offsets)|startsWith\\((u|QLatin1String\\()\"__\"\\)"_s
            << QStringList{u"models/base"_s, u"app/registry"_s, u"embedded-broker"_s};
        QTest::newRow("one matcher of wildcards")
            << u"replace\\(u\"\\\\\\\\\\*\"|[wW]ildcardToRegular|fromWildcard"_s << QStringList{};
        QTest::newRow("one list of secret settings")
            << u"\"passphrase\"|\\|passphrase\\|"_s // models/client decides what the keychain stores.
            << QStringList{u"embedded-broker/base"_s, u"models/client"_s, u"models/connect"_s};
        QTest::newRow("one test for headers that name a schema")
            << u"startsWith\\(\"apicurio\\.\"\\)"_s << QStringList{u"models/serdes"_s};
        QTest::newRow("one loop repeats HTTP requests")
            << u"^(?!.*failAll).*(response|last|answer)(->|\\.)retryAfter"_s
            << QStringList{u"models/http"_s, u"models/alerts"_s, u"models/providers"_s};
        QTest::newRow("style sheets") << u"setStyleSheet\\s*\\("_qs << QStringList{};
    }

    void librariesStayBehindTheirDoor() {
        QFETCH(QString, header);
        QFETCH(QStringList, allowed);
        const QRegularExpression pattern(header);
        QStringList bad;
        for (const auto& source : sources()) {
            bool permitted = false;
            for (const auto& prefix : allowed)
                permitted |= source.path.startsWith(prefix + u'/');
            if (permitted)
                continue;
            for (int i = 0; i < source.lines.size(); ++i)
                if (pattern.match(source.lines[i]).hasMatch())
                    bad.append(u"%1:%2: %3"_qs.arg(source.path).arg(i + 1).arg(source.lines[i].trimmed()));
        }
        QVERIFY2(bad.isEmpty(), qPrintable(bad.join(u'\n')));
    }

    /// Qt's own writers overlook a full disk, and create files and folders that everybody can read.
    void filesAreWrittenInOneWay() {
        static const QRegularExpression otherWay(
            uR"(\b(QSaveFile|QTemporaryFile|QSettings|QPdfWriter|QPrinter|QSvgGenerator|QImageWriter|QFile::copy|)"
            R"(std::o?fstream|f(re)?open|copy_file|filesystem::copy|create_director(y|ies)|mkpath|mkdir|)"
            R"(setStandard(Output|Error)File\((?!QProcess::nullDevice))\b|(\.|->)save(Png|Pdf|Jpg|Bmp|Rastered)\(|)"
            R"(([iI]mage|[pP]icture|[pP]ixmap|grab)(\(\))?(\.|->)save\(|Open::(Truncate|CreateNew|Append)|)"
            R"(^(?!.*QDataStream \w+\(&).*(QIODevice|QIODeviceBase|QFile)::(WriteOnly|ReadWrite|Append|Truncate|NewOnly))"_s);
        static const QMap<QString, QString> exceptions{
            {u"app/cli/audit_note.cpp"_s, u"Several programs append to the notes."_s},
            {u"app/desktop/turn_probe.cpp"_s, u"A benchmark reads the log while it grows."_s},
            {u"app/install/render_icon.cpp"_s, u"It is a tool of the build."_s},
            {u"models/backup/segments.cpp"_s, u"It writes the segments of a new broker."_s},
            {u"models/changes/command_notes.cpp"_s, u"It shortens the notes under the lock of those who append."_s},
            {u"models/masking/handed_out.cpp"_s, u"Several programs map the table."_s},
            {u"models/replay/piped_input.cpp"_s, u"The system copies the input, which has no older version."_s},
            {u"ui/widgets/picture_file.cpp"_s, u"It encodes into memory."_s}};
        QStringList bad;
        for (const auto& source : sources()) {
            // The engine's nodes write through the interface Disk, which the simulation fills up.
            if (source.path.startsWith(u"embedded-broker/") || exceptions.contains(source.path))
                continue;
            for (const auto& line : source.lines.filter(otherWay))
                bad.append(u"%1: use models/base/file_writer.h instead of: %2"_s.arg(source.path, line.trimmed()));
        }
        QVERIFY2(bad.isEmpty(), qPrintable(bad.join(u'\n')));
    }

    /// Any header that ends in .h is a system's, unless it is one of these libraries'.
    void onlyThePlatformLayerKnowsTheSystem() {
        static const QRegularExpression header(u"^\\s*#\\s*include\\s*<(csignal|.*\\.h)>"_s);
        static const QRegularExpression library(
            u"^(absl|fmt|nanosvg|openssl|librdkafka|re2|google/protobuf|yaml-cpp|curl|gssapi|qt6keychain|fontconfig)/|"
            "^QtCore/qiterator\\.h$|"
            "^(zlib|zstd|lz4frame|snappy|sqlite3|simdjson|expat|iconv|md4c|microhttpd|qcustomplot)\\.h$|"
            "^(immintrin|arm_neon)\\.h$"_s);
        static const QRegularExpression inside(u"#include \"embedded-broker/platform/(.*/|native_)|\"/proc/"_s);
        QStringList bad;
        for (const auto& source : sources()) {
            for (const auto& line :
                 source.path.startsWith(u"embedded-broker/platform/") ? QStringList() : source.lines) {
                const auto included = header.match(line);
                if ((included.hasMatch() && !included.captured(1).contains(library)) || line.contains(inside))
                    bad.append(source.path + u": "_s + line);
            }
        }
        QVERIFY2(bad.isEmpty(), qPrintable(bad.join(u'\n')));
    }

    void colourLiteralsLiveInTheTheme() {
        static const QRegularExpression literal(u"\"#[0-9a-fA-F]{6}\"|QColor\\(\\s*\\d|qRgb\\(\\s*\\d|Qt::(red|green|blue|white|black|gray|yellow)\\b"_qs);
        QStringList bad;
        for (const auto& source : sources()) {
            if (!source.path.startsWith(u"ui/") && !source.path.startsWith(u"app/"))
                continue;
            if (source.path.startsWith(u"ui/theme/"))
                continue;
            for (int i = 0; i < source.lines.size(); ++i)
                if (literal.match(source.lines[i]).hasMatch())
                    bad.append(u"%1:%2: %3"_qs.arg(source.path).arg(i + 1).arg(source.lines[i].trimmed()));
        }
        QVERIFY2(bad.isEmpty(), qPrintable(bad.join(u'\n')));
    }

    void theArchitectureNamesWhatThereIs() {
        QFile page(root() + u"/ARCHITECTURE.md"_qs);
        QVERIFY(page.open(QIODevice::ReadOnly));
        QString code;
        for (const auto& source : sources())
            code += source.lines.join(u'\n');
        static const QRegularExpression call(u"`(\\w+::\\w+)`"_qs);
        QStringList missing;
        int seen = 0;
        for (auto it = call.globalMatch(QString::fromUtf8(page.readAll())); it.hasNext(); ++seen)
            if (const QString name = it.next().captured(1); !code.contains(name + u'('))
                missing.append(name);
        QVERIFY(seen > 20);
        QVERIFY2(missing.isEmpty(), qPrintable(missing.join(u'\n')));
    }

    /// After a skip in initTestCase, Qt 6.4 runs no function of the program's later classes, and reports success.
    void noTestSkipsItsWholeClass() {
        static const QRegularExpression skip(u"void initTestCase\\(\\) \\{\\n(?: {8}.*\\n|\\n)*? {8}.*QSKIP"_qs);
        QDirIterator it(root() + u"/tests"_qs, {u"*_test.cpp"_qs}, QDir::Files, QDirIterator::Subdirectories);
        while (it.hasNext()) {
            QFile file(it.next());
            QVERIFY(file.open(QIODevice::ReadOnly));
            QVERIFY2(!QString::fromUtf8(file.readAll()).contains(skip),
                     qPrintable(file.fileName() + u": skip in init() instead"_qs));
        }
    }

    void sourcesAreListedByHand() {
        QDirIterator it(root(), {u"CMakeLists.txt"_qs}, QDir::Files, QDirIterator::Subdirectories);
        while (it.hasNext()) {
            const QString file = it.next();
            if (file.contains(u"/build/"_qs))
                continue;
            QFile handle(file);
            QVERIFY(handle.open(QIODevice::ReadOnly));
            QVERIFY2(!QString::fromUtf8(handle.readAll()).contains(u"file(GLOB"_qs), qPrintable(file));
        }
    }
};

SAMSA_TEST(LayoutTest)
#include "layout_test.moc"
