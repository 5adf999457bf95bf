#pragma once
// The window with pages that only record what happens to them. It can be restarted on the same window.json.

#include "ui/shell/main_window.h"

#include <QPushButton>
#include <QTemporaryDir>
#include <QTest>

namespace tests {

class RecordingPage : public ui::shell::Page {
public:
    RecordingPage(ui::shell::PageContext& context, const QString& kind, QWidget* parent)
        : Page(context, parent)
        , m_kind(kind) {
        context.actions().add({.id = kind + u".do"_qs,
                               .text = u"Do"_qs,
                               .key = QKeySequence(u"Ctrl+D"_qs),
                               .context = kind,
                               .run = [this] { ++runs; }},
                              this);
        context.onTick(this, [this] { ++ticks; });
    }
    void open(const ui::shell::Location& place) override {
        m_place = place;
        ++opens;
    }
    [[nodiscard]] ui::shell::PageHeader header() const override {
        return {.title = m_place.name.isEmpty() ? m_kind : m_place.name, .crumb = crumb};
    }
    [[nodiscard]] ui::shell::Location location() const override { return m_place; }
    [[nodiscard]] QString tabTitle() const override { return m_place.view.value(u"text"_qs); }
    [[nodiscard]] QString workInProgress() const override { return draft().isEmpty() ? QString() : u"draft"_qs; }
    [[nodiscard]] QString draft() const { return context().tabState(m_kind + u".draft"_qs).toString(); }
    void type(const QString& text) {
        context().setTabState(m_kind + u".draft"_qs, text);
        emit headerChanged();
    }
    using Page::context;
    QString crumb;
    int runs = 0;
    int ticks = 0;
    int opens = 0;

private:
    QString m_kind;
    ui::shell::Location m_place;
};

class ShellRig {
public:
    ShellRig() {
        using namespace ui::shell;
        const auto add = [this](const QString& kind, const QString& title, const SubTab& subTab) {
            const auto make = [this, kind](PageContext& context, const QString& cluster, QWidget* parent) -> Page* {
                ++pagesMade;
                return cluster == missingCluster ? nullptr : new RecordingPage(context, kind, parent);
            };
            pages.add({.kind = kind, .title = title, .make = make, .subTab = subTab, .savesWork = kind == u"send"});
        };
        add(u"overview"_qs, u"Overview"_qs, {});
        add(u"messages"_qs, u"Messages"_qs, {kTopicFamily, u"Messages"_qs, 0});
        add(u"partitions"_qs, {}, {kTopicFamily, u"Partitions"_qs, 1});
        add(u"send"_qs, u"Send"_qs, {u"send"_qs, u"Compose"_qs, 0});
        add(u"copy"_qs, {}, {u"send"_qs, u"Copy"_qs, 1});
        add(u"welcome"_qs, {}, {});
        start();
    }
    ~ShellRig() { quit(); }
    ShellRig(const ShellRig&) = delete;
    ShellRig& operator=(const ShellRig&) = delete;

    void start() {
        using namespace ui::shell;
        pagesMade = 0;
        actions = std::make_unique<ActionRegistry>();
        state = std::make_unique<WindowState>(path());
        WindowCommands commands{[] {}, [] {}, [this](const Preferences& wanted) { applied = wanted; }};
        commands.homePage = u"welcome"_qs;
        state->setContentRule([](const QString& cluster) {
            return cluster == u"prod" ? WindowState::Content::LeftOut : WindowState::Content::Saved;
        });
        window = std::make_unique<MainWindow>(*actions, pages, *state, nullptr, commands);
        QList<SidebarCluster> clusters;
        for (const QString& name : {u"dev"_qs, u"prod"_qs})
            clusters.append({name,
                             name,
                             {},
                             ui::theme::Tone::Good,
                             false,
                             name == u"prod",
                             {},
                             {{{name, u"overview"_qs, {}, {}}, u"Overview"_qs, {}}}});
        window->setSidebar({{u"Remote"_qs, clusters}});
        window->resize(1440, 900);
        window->show();
        window->activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(window.get()));
    }
    void quit() {
        window.reset();
        state.reset();
        actions.reset();
    }
    void restart() {
        quit();
        start();
        window->showLastTab();
    }

    [[nodiscard]] QString path() const { return directory.filePath(u"window.json"_qs); }
    [[nodiscard]] RecordingPage* page() const { return static_cast<RecordingPage*>(window->page()); }
    void run(const char* action) const { actions->find(QLatin1String(action))->trigger(); }
    void press(Qt::Key key, Qt::KeyboardModifiers modifiers = Qt::ControlModifier) const {
        QTest::keyClick(window.get(), key, modifiers);
    }
    [[nodiscard]] QPushButton* button(const QString& text) const {
        for (auto* one : window->findChildren<QPushButton*>())
            if (one->isVisible() && one->text() == text)
                return one;
        return nullptr;
    }
    [[nodiscard]] QStringList titles() const {
        QStringList all;
        for (const auto* tab : window->tabs())
            all.append(tab->label().title);
        return all;
    }
    static ui::shell::Location at(const char* cluster, const char* kind, const char* name = "",
                                  const char* text = nullptr) {
        ui::shell::Location place{QLatin1String(cluster), QLatin1String(kind), QLatin1String(name), {}};
        if (text != nullptr)
            place.view.insert(u"text"_qs, QLatin1String(text));
        return place;
    }

    QTemporaryDir directory;
    ui::shell::PageRegistry pages;
    std::unique_ptr<ui::shell::ActionRegistry> actions;
    std::unique_ptr<ui::shell::WindowState> state;
    std::unique_ptr<ui::shell::MainWindow> window;
    ui::shell::Preferences applied;
    QString missingCluster = u"missing"_qs;
    int pagesMade = 0;
};

} // namespace tests
