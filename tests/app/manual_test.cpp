// The manual in the window. The manual's page is the real one, and all others only record where they were sent.
#include "app/desktop/find_anything.h"
#include "app/desktop/window.h"
#include "tests/support/test_registry.h"
#include "tests/ui/shell/shell_rig.h"
#include "ui/manual/contents_list.h"
#include "ui/manual/page_view.h"
#include "ui/manual/places.h"
#include "ui/shell/manual_link.h"
#include "ui/theme/style.h"
#include "ui/widgets/dialog.h"

#include <QClipboard>
#include <QLineEdit>
#include <QScrollBar>
#include <QVBoxLayout>

using namespace Qt::StringLiterals;

class ManualTest : public QObject {
    Q_OBJECT
    using Rig = tests::ShellRig;
    QTemporaryDir m_home;
    std::unique_ptr<models::workbench::Services> m_services;
    std::unique_ptr<Rig> m_rig;
    models::manual::Manual m_manual;

    [[nodiscard]] bool exists(const models::manual::Target& target) const {
        const auto* page = m_manual.page(target.page);
        return page != nullptr && (target.section.isEmpty() || page->section(target.section) != nullptr);
    }
    [[nodiscard]] ui::manual::PageView* view() const {
        return m_rig->window->page()->findChild<ui::manual::PageView*>();
    }
    static models::manual::Target targetFor(const QString& subject) { return ui::manual::subjects().value(subject); }

private slots:
    void initTestCase() {
        ui::theme::install(ui::theme::make(ui::theme::Scheme::Light));
        qputenv("SAMSA_HOME", m_home.path().toUtf8());
        m_services = std::make_unique<models::workbench::Services>();
        m_manual = models::manual::readInstalledManual().value();
    }
    void cleanupTestCase() { m_services.reset(); }
    void init() {
        ui::shell::PageRegistry real;
        app::desktop::registerPages(real, *m_services);
        m_rig = std::make_unique<Rig>();
        m_rig->quit();
        m_rig->pages = {};
        for (auto spec : real.entries()) {
            if (spec.make && spec.kind != ui::shell::kManualPage)
                spec.make = [kind = spec.kind](ui::shell::PageContext& context, const QString&, QWidget* parent) {
                    return new tests::RecordingPage(context, kind, parent);
                };
            m_rig->pages.add(spec);
        }
        m_rig->start();
    }
    void cleanup() { m_rig.reset(); }

    void everyPageOfTheWindowHasItsPlace() {
        QStringList subjects{ui::shell::kDecoderProgramSubject, ui::shell::kLanguagesSubject};
        for (const auto& spec : m_rig->pages.entries())
            if (spec.make)
                subjects.append(spec.kind);
        subjects.sort();
        QCOMPARE(ui::manual::subjects().keys().join(u' '), subjects.join(u' '));
        subjects.removeIf([this](const QString& subject) { return exists(targetFor(subject)); });
        QCOMPARE(subjects.join(u' '), ui::shell::kManualPage); // It leads to the contents.
    }

    void everyLinkAndPictureExists() {
        QStringList broken;
        for (const auto& page : std::as_const(m_manual.pages)) {
            for (const auto& block : page.blocks) {
                if (!block.file.isEmpty() && !QFile::exists(m_manual.folder + u'/' + block.file))
                    broken.append(page.name + u": "_s + block.file);
                auto spans = block.text;
                for (const auto& row : block.rows)
                    for (const auto& cell : row)
                        spans += cell;
                for (const auto& span : std::as_const(spans)) {
                    const auto target = models::manual::targetOf(span.link, page.name);
                    if (!models::manual::isWebLink(span.link) && !(target && exists(*target)))
                        broken.append(page.name + u": "_s + span.link);
                }
            }
        }
        QVERIFY2(broken.isEmpty(), qPrintable(broken.join(u'\n')));
    }

    /// It fails if a page uses Markdown that our parser does not know.
    void qtReadsTheSameText() {
        const auto visible = [](QString text) {
            return text.removeIf([](QChar c) { return c.isSpace() || !c.isPrint(); });
        };
        for (const QString& name : models::manual::pageNames(m_manual.folder)) {
            QFile file(u"%1/%2.md"_s.arg(m_manual.folder, name));
            QVERIFY(file.open(QIODevice::ReadOnly));
            QString markdown = QString::fromUtf8(file.readAll());
            markdown.remove(QRegularExpression(uR"((?m)^!\[.*\)$)"_s));
            markdown.replace(u"\\|"_s, u"x"_s); // Unlike GitHub, Qt keeps this backslash in a cell's code.
            QString ours;
            for (const auto& block : models::manual::parseMarkdown(markdown))
                ours += visible(models::manual::plainText(block));
            QTextDocument document;
            document.setMarkdown(markdown);
            const QString theirs = visible(document.toPlainText());
            const qsizetype from = std::max<qsizetype>(0, std::ranges::mismatch(ours, theirs).in1 - ours.begin() - 20);
            QCOMPARE(name + u": "_s + ours.mid(from, 60), name + u": "_s + theirs.mid(from, 60));
        }
    }

    void f1OpensTheSectionInOneTabOfItsOwn() {
        auto& window = *m_rig->window;
        window.go(Rig::at("dev", "overview"));
        auto* work = window.currentTab();
        for (const char* kind : {"quotas", "trace", "settings"}) {
            window.showTab(work);
            window.go(Rig::at("dev", kind));
            m_rig->press(Qt::Key_F1, Qt::NoModifier);
            const auto target = targetFor(QLatin1String(kind));
            QCOMPARE(window.place(), ui::manual::placeOf(target));
            QCOMPARE(window.tabs().size(), 2);
            QTRY_VERIFY(view()->toPlainText().contains(m_manual.page(target.page)->section(target.section)->heading));
            QTRY_COMPARE(view()->anchorInView(), target.section);
        }
        QVERIFY(!view()->toPlainText().contains(u"Client metrics")); // A long page shows one chapter.
        QCOMPARE(window.actions().problems().join(u' '), QString());
    }

    void backReturnsToWhereALinkWasFollowed() {
        auto& window = *m_rig->window;
        window.go(ui::manual::placeOf({u"limits"_s}));
        QTRY_VERIFY(view()->verticalScrollBar()->maximum() > 2000);
        view()->verticalScrollBar()->setValue(1500);
        const auto target = targetFor(u"trace"_s);
        emit view() -> anchorClicked(QUrl(u"%1.md#%2"_s.arg(target.page, target.section)));
        QTRY_COMPARE(view()->anchorInView(), target.section);
        m_rig->run("go.back");
        QTRY_VERIFY(view()->toPlainText().startsWith(m_manual.page(u"limits"_s)->title));
        QVERIFY(std::abs(view()->verticalScrollBar()->value() - 1500) < view()->height());
    }

    void aSearchLeadsToTheWordsByKeyboard() {
        auto& window = *m_rig->window;
        window.go(ui::manual::placeOf({}));
        QTRY_VERIFY(view()->toPlainText().contains(u"For operators"));
        m_rig->press(Qt::Key_F);
        QTest::keyClicks(window.focusWidget(), u"segment.jitter.ms"_s);
        QTest::keyClick(window.focusWidget(), Qt::Key_Return);
        QTest::keyClick(window.focusWidget(), Qt::Key_Return);
        QCOMPARE(window.place().name, u"settings"_s);
        QTRY_COMPARE(view()->anchorInView(), u"segmentjitterms"_s);
        QCOMPARE(view()->extraSelections().first().cursor.selectedText(), u"segment.jitter.ms"_s);
    }

    void anExampleIsCopiedAsItIsWritten() {
        m_rig->window->go(ui::manual::placeOf({u"commands"_s, u"samsa-acl-list"_s}));
        QTRY_VERIFY(!view()->exampleInView().isEmpty());
        const auto* page = m_manual.page(u"commands"_s);
        const auto blocks = page->blocksOf(*page->section(u"samsa-acl-list"_s));
        view()->findChild<QPushButton*>()->click();
        QCOMPARE(QGuiApplication::clipboard()->text(), models::manual::plainText(blocks.last()));
    }

    void aDialogWaitsWhileItsHelpIsRead() {
        auto& window = *m_rig->window;
        window.go(Rig::at("dev", "overview"));
        auto* work = window.currentTab();
        const QPointer dialog = new ui::widgets::Dialog(u"Program"_s, {}, &window);
        auto* field = new QLineEdit(dialog);
        dialog->body()->addWidget(field);
        ui::shell::linkToManual(dialog, ui::shell::kDecoderProgramSubject);
        dialog->open();
        QTest::keyClick(field, Qt::Key_F1);
        QCOMPARE(window.place(), ui::manual::placeOf(targetFor(ui::shell::kDecoderProgramSubject)));
        QVERIFY(!dialog->isVisible());
        window.showTab(work);
        QVERIFY(dialog->isVisible() && field->hasFocus());
        m_rig->button(u"Help"_s)->click();
        window.closeTab(work);
        QTRY_VERIFY(dialog.isNull());
    }

    void findAnythingOffersHeadingsAfterRealThings() {
        auto& window = *m_rig->window;
        window.go(Rig::at("dev", "overview"));
        app::desktop::addPaletteSources(window, m_rig->pages, *m_services);
        const auto kinds = [&window] {
            QStringList found;
            for (const auto& item : window.palette().itemsFor(u"quota"_s, u"overview"_s))
                found.append(item.kind);
            return found;
        };
        QTRY_VERIFY(kinds().contains(u"Manual"_s));
        const qsizetype first = kinds().indexOf(u"Manual"_s);
        QVERIFY(first > kinds().lastIndexOf(u"Go"_s) && first > kinds().lastIndexOf(u"Do"_s));
        window.palette().itemsFor(u"quota"_s, u"overview"_s).at(first).run();
        QTRY_VERIFY(view()->anchorInView().contains(u"quota"));
    }
};

SAMSA_TEST(ManualTest)
#include "manual_test.moc"
