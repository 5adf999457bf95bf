// What the table of settings promises about the rest of the tree.
#include "embedded-broker/settings/reference_page.h"
#include "embedded-broker/settings/values.h"
#include "tests/support/test_registry.h"

#include <QDirIterator>
#include <QFile>
#include <QRegularExpression>
#include <QSet>
#include <QTest>

using namespace broker::settings;
using namespace Qt::StringLiterals;

namespace {

QString text(const QString& path) {
    QFile file(path);
    return file.open(QIODevice::ReadOnly) ? QString::fromUtf8(file.readAll()) : QString();
}

/// Names in quotes in the engine, outside the table itself and the rules about it.
QSet<QString> namesThatAreRead() {
    static const QRegularExpression quoted(u"\"([a-z0-9.]+)\""_qs);
    static const QStringList table{u"rules.cpp"_qs, u"values.cpp"_qs};
    QSet<QString> names;
    QDirIterator files(QStringLiteral(SAMSA_SOURCE_DIR "/embedded-broker"), {u"*.cpp"_qs}, QDir::Files,
                       QDirIterator::Subdirectories);
    while (files.hasNext()) {
        const QString path = files.next();
        if (path.endsWith(u"_rows.cpp"_qs) || table.contains(path.section(u'/', -1)))
            continue;
        for (const auto& match : quoted.globalMatch(text(path)))
            names.insert(match.captured(1));
    }
    // The rules themselves enforce the limits for what a group may set.
    static const QRegularExpression limit(u"\"(group[.][a-z]+[.](min|max)[.][a-z.]+)\""_qs);
    for (const auto& match :
         limit.globalMatch(text(QStringLiteral(SAMSA_SOURCE_DIR "/embedded-broker/settings/rules.cpp"))))
        names.insert(match.captured(1));
    return names;
}

} // namespace

class SettingsPageTest : public QObject {
    Q_OBJECT
private slots:
    void thePageIsWhatTheTableGives() {
        const QString page = text(QStringLiteral(SAMSA_SOURCE_DIR "/docs/settings.md"));
        QVERIFY2(page == QString::fromStdString(referencePage()),
                 "docs/settings.md is older than the table: samsa-broker --settings > docs/settings.md");
    }

    /// A setting that is not said to be without effect is read somewhere, by its own name or by that of the topic's, or
    /// can be one thing only.
    void whatClaimsAnEffectIsRead() {
        const auto read = namesThatAreRead();
        QVERIFY(read.contains(u"log.dirs"_qs));
        QStringList unread;
        for (const Scope scope : {Scope::Topic, Scope::Group, Scope::ClientMetrics, Scope::Broker})
            for (const auto& setting : table(scope)) {
                const auto name = [](std::string_view view) {
                    return QString::fromUtf8(view.data(), static_cast<qsizetype>(view.size()));
                };
                const auto* topic = scope == Scope::Broker ? givenBy(setting.name) : nullptr;
                if (withoutEffect(setting).empty() && onlyHere(setting).empty() && !read.contains(name(setting.name)) &&
                    (topic == nullptr || !read.contains(name(topic->name))))
                    unread.append(name(setting.name));
            }
        QCOMPARE(unread.join(u' '), QString());
    }
};

SAMSA_TEST(SettingsPageTest)
#include "settings_page_test.moc"
