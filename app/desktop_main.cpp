// The window's program: reads its options, puts the window together, runs it.
#include "app/common/quit_signals.h"
#include "app/desktop/background_watch.h"
#include "app/desktop/check.h"
#include "app/desktop/opened_links.h"
#include "app/desktop/state_socket.h"
#include "app/desktop/turn_probe.h"
#include "app/desktop/window.h"
#include "embedded-broker/base/directory_owner.h"
#include "embedded-broker/platform/desktop.h"
#include "embedded-broker/platform/signals.h"
#include "embedded-broker/platform/system.h"
#include "models/base/language.h"
#include "models/secrets/keychain.h"
#include "models/store/recovery_report.h"
#include "models/store/state_paths.h"
#include "models/workbench/services.h"
#include "ui/shell/single_instance.h"
#include "ui/shell/window_language.h"
#include "ui/shell/window_state.h"
#include "ui/theme/appearance.h"
#include "ui/widgets/dialog.h"
#include "ui/widgets/picture_file.h"

#include <QApplication>
#include <QCommandLineParser>
#include <QFile>
#include <QIcon>
#include <QTimer>
#include <chrono>
#include <cstdio>
#ifdef Q_OS_LINUX
#include <fontconfig/fontconfig.h>
#endif
#include <thread>

int runDesktop(int argc, char** argv);

namespace {

class Main {
    Q_DECLARE_TR_FUNCTIONS(Main)
};

int refuse(const QString& sentence) {
    std::fprintf(stderr, "samsa: %s\n", qPrintable(sentence));
    return 2;
}

/// Any thread may call this, also before the window exists.
void showRecovery(const QString& text) {
    const auto show = [text] {
        for (auto* window : QApplication::topLevelWidgets()) {
            if (qobject_cast<ui::shell::MainWindow*>(window) == nullptr)
                continue;
            auto* dialog = new ui::widgets::Dialog(Main::tr("Samsa has repaired its database"), text, window);
            dialog->addChoice(Main::tr("Close"), ui::theme::ButtonKind::Primary, [dialog] { dialog->dismiss(); });
            dialog->open();
        }
    };
    QMetaObject::invokeMethod(qApp, show, Qt::QueuedConnection);
}

void bringToFront(ui::shell::MainWindow& main, const QString& link) {
    if (const auto location = ui::shell::Location::fromText(link))
        main.openLink(*location);
    main.setWindowState(main.windowState() & ~Qt::WindowMinimized);
    main.raise();
    main.activateWindow();
}

} // namespace

int runDesktop(int argc, char** argv) {
    platform::joinParentConsole();
    platform::ignoreBrokenPipes(); // OpenSSL writes to sockets that a broker may have closed
    // Passwords are in this memory: a crash leaves no copy of it behind.
    platform::allowEmptyDumpsOnly();
    platform::raiseDescriptorLimit();
    Q_INIT_RESOURCE(samsa_translations);
    QCoreApplication::setApplicationName(QStringLiteral("samsa"));
    QCoreApplication::setApplicationVersion(QStringLiteral(SAMSA_VERSION));
    QGuiApplication::setDesktopFileName(QStringLiteral("samsa"));
#ifdef Q_OS_LINUX
    // Qt would read the system's font configuration after connecting to the display. Both take about as long.
    std::thread fonts(&::FcInit);
    app::desktop::Application application(argc, argv);
    fonts.join();
#else
    // Otherwise AltGr+E, which types a euro sign, would count as Ctrl+Alt+E. FreeType lays text out as on Linux.
    if (platform::isWindows())
        qputenv("QT_QPA_PLATFORM",
                qEnvironmentVariable("QT_QPA_PLATFORM", QStringLiteral("windows:altgr:fontengine=freetype")).toUtf8());
    app::desktop::Application application(argc, argv);
#endif

    QCommandLineParser parser;
    parser.setApplicationDescription(QStringLiteral("A native desktop workbench for Apache Kafka"));
    parser.addPositionalArgument(QStringLiteral("place"),
                                 QStringLiteral("A link to open, as copied from the window: samsa:..."),
                                 QStringLiteral("[place]"));
    const QCommandLineOption gallery(QStringLiteral("gallery"), QStringLiteral("Show every control in every state"));
    const QCommandLineOption picture(
        QStringLiteral("picture"), QStringLiteral("Save a screenshot of the window and quit"), QStringLiteral("file"));
    const QCommandLineOption after(QStringLiteral("after"),
                                   QStringLiteral("Delay before the screenshot, in milliseconds"), QStringLiteral("ms"),
                                   QStringLiteral("1500"));
    const QCommandLineOption place(QStringLiteral("place"), QStringLiteral("The link to open"),
                                   QStringLiteral("location"));
    const QCommandLineOption scheme(QStringLiteral("theme"), QStringLiteral("light, dark or system"),
                                    QStringLiteral("name"));
    const QCommandLineOption size(QStringLiteral("size"), QStringLiteral("Size of the window"),
                                  QStringLiteral("WIDTHxHEIGHT"));
    const QCommandLineOption palette(QStringLiteral("palette"), QStringLiteral("Open the palette with this text"),
                                     QStringLiteral("words"));
    const QCommandLineOption demo(QStringLiteral("demo"), QStringLiteral("Start a local cluster with the demo load"));
    const QCommandLineOption check(QStringLiteral("check"),
                                   QStringLiteral("With --demo: run briefly, save a screenshot and print a summary"),
                                   QStringLiteral("file"));
    const QCommandLineOption rate(QStringLiteral("rate"), QStringLiteral("With --demo: messages per second"),
                                  QStringLiteral("number"), QString::number(app::desktop::Sample::kRate));
    for (const auto& option : {gallery, picture, after, place, scheme, size, palette, demo, check, rate})
        parser.addOption(option);
    parser.addHelpOption();
    parser.addVersionOption();
    parser.process(application);

    const QString storageText = parser.isSet(place) ? parser.value(place) : parser.positionalArguments().value(0);
    std::optional<ui::shell::Location> start;
    if (!storageText.isEmpty()) {
        start = ui::shell::Location::fromText(storageText);
        if (!start)
            return refuse(QStringLiteral("'%1' is not a valid link; links look like samsa:local%3Aorders/topics")
                              .arg(storageText));
    }
    if (parser.isSet(gallery))
        start = ui::shell::Location{{}, QStringLiteral("gallery"), {}, {}};

    const double demoRate = parser.value(rate).toDouble();
    if (!(demoRate >= 0.1 && demoRate <= 1e6))
        return refuse(QStringLiteral("--rate must be a number of messages per second from 0.1 to 1000000, not '%1'")
                          .arg(parser.value(rate)));

    const QString home = models::store::stateDirectory();
    if (const auto owned = broker::checkOwner(home.toStdString()); !owned && QFile::exists(home))
        return refuse(QString::fromStdString(owned.error().message));
    const bool forPicture = parser.isSet(picture) || parser.isSet(check);
    ui::shell::SingleInstance instance(home);
    if (!forPicture) {
        if (instance.handOver(start ? start->toText() : QString()))
            return 0;
        instance.listen();
    }

    ui::shell::WindowState state(home + QStringLiteral("/window.json"));
    const auto preferences = ui::shell::Preferences::load(state);
    const QString schemeText = parser.isSet(scheme) ? parser.value(scheme) : preferences.theme;
    const auto choice = ui::theme::choiceFromText(schemeText.isEmpty() ? QStringLiteral("system") : schemeText);
    if (parser.isSet(scheme) && !choice)
        return refuse(QStringLiteral("--theme must be light, dark or system, not '%1'").arg(schemeText));
    // Everything above answers on the terminal, and stays English like the commands.
    const auto language = ui::shell::prepareLanguage(preferences.language);
    const models::language::Translation translation(language.code);
    ui::theme::Appearance appearance(choice.value_or(ui::theme::Choice::System));
    appearance.setTextSize(preferences.textPercent / 100.0);

    if (!forPicture)
        models::store::tellRecoveries(models::store::Audience::Window, showRecovery);
    app::desktop::BackgroundWatch background;
    // A keychain's entries belong to this profile: one that was moved has its own.
    models::workbench::Services services(models::secrets::userKeychain());
    auto window = std::make_unique<app::desktop::Window>(services, state, appearance);
    const auto showLink = [&window, &background](const QString& text) {
        if (window)
            bringToFront(window->main(), text);
        else
            background.openWindow(text);
    };
    QObject::connect(&instance, &ui::shell::SingleInstance::received, &services, showLink);
    const app::desktop::OpenedLinks openedLinks(showLink);
    if (parser.isSet(size)) {
        const QStringList parts = parser.value(size).split(u'x');
        const QSize wanted(parts.value(0).toInt(), parts.value(1).toInt());
        if (wanted.width() < 320 || wanted.height() < 240 || wanted.width() > 16384 || wanted.height() > 16384)
            return refuse(QStringLiteral("--size must be WIDTHxHEIGHT in pixels, not '%1'").arg(parser.value(size)));
        window->main().resize(wanted);
    }
    const app::common::QuitSignals quitSignals;
    QObject::connect(&quitSignals, &app::common::QuitSignals::asked, &services, [&window] {
        if (window)
            window->main().closeNow();
        else
            QCoreApplication::exit();
    });
    window->main().show();
    // Reading a picture loads what reads pictures: the window comes first.
    QTimer::singleShot(std::chrono::milliseconds(500), window.get(), [] {
        QApplication::setWindowIcon(QIcon(platform::isWindows() ? QStringLiteral(":/samsa/app-icon.ico")
                                                                : QStringLiteral(":/samsa/app-icon.svg")));
    });
    auto door = app::desktop::StateSocket::open(*window);
    if (parser.isSet(demo))
        window->sample().startInAnyCluster(demoRate);
    if (!parser.isSet(demo) || start)
        window->start(start);
    if (language.lacksFont)
        window->main().notify({ui::shell::missingFontText(), ui::theme::Tone::Warn});
    if (!services.databaseProblem.isEmpty())
        window->main().notify(
            {Main::tr("Samsa's database cannot be used, so nothing is saved: %1").arg(services.databaseProblem),
             ui::theme::Tone::Bad});
    if (parser.isSet(palette))
        QTimer::singleShot(parser.value(after).toInt() / 2, window.get(),
                           [&] { window->main().palette().open(window->main().place().kind, parser.value(palette)); });

    int result = forPicture ? 1 : 0; // closed before there was one
    if (parser.isSet(check)) {
        app::desktop::Check checking(services, *window, parser.value(check));
        QObject::connect(&checking, &app::desktop::Check::finished, &application, [&](bool good) {
            result = good ? 0 : 1;
            QCoreApplication::quit();
        });
        application.exec();
    } else {
        if (parser.isSet(picture)) {
            QTimer::singleShot(std::clamp(parser.value(after).toInt(), 0, 600000), window.get(), [&] {
                const QString path = parser.value(picture);
                const auto saved = ui::widgets::writePicture(path, window->main().grab().toImage());
                result =
                    saved ? 0
                          : refuse(
                                QStringLiteral("could not save the screenshot to %1: %2").arg(path, saved.error().why));
                QCoreApplication::quit();
            });
        }
        application.exec();
    }
    std::optional<platform::SignalWatch> hangUps; // Closing the terminal that started Samsa must not end its alerts.
    while (window && window->keepsWatching()) {
        door.reset();
        window.reset();
        hangUps.emplace(std::vector{platform::Signal::HangUp});
        std::fputs("samsa: watching without a window; samsa watch --stop ends that\n", stderr);
        if (const auto link = background.run(services)) {
            window = std::make_unique<app::desktop::Window>(services, state, appearance);
            window->main().show();
            door = app::desktop::StateSocket::open(*window);
            window->start(ui::shell::Location::fromText(*link));
            application.exec();
        }
    }
    instance.close(); // what is left to do takes a moment: who starts Samsa now gets a window of its own
    return result;
}
