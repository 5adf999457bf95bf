#include "ui/connections/test_panel.h"

#include "models/base/task.h"
#include "models/client/route_settings.h"
#include "models/connections/connection_form.h"
#include "models/connections/step_description.h"
#include "ui/connections/form_parts.h"
#include "ui/theme/icons.h"
#include "ui/widgets/button.h"
#include "ui/widgets/card.h"
#include "ui/widgets/dialog.h"
#include "ui/widgets/label.h"

#include <QAccessible>
#include <QApplication>
#include <QClipboard>
#include <QPainter>
#include <QVBoxLayout>

namespace ui::connections {

using namespace models::wire;
using models::connections::certificateText;
using models::connections::describeStepOf;
using models::connections::ticketText;

namespace {

/// The state of a step as a picture; the title beside it says it in words.
class Mark : public QWidget {
public:
    explicit Mark(QWidget* parent) : QWidget(parent) { setFixedSize(18, 18); }
    void set(StepState state) {
        m_state = state;
        update();
    }

protected:
    void paintEvent(QPaintEvent*) override {
        const auto& t = theme::of(this);
        QPainter painter(this);
        const auto draw = [&](const char* icon, const QColor& colour) { theme::drawIcon(&painter, QRect(2, 2, 14, 14), QLatin1String(icon), colour); };
        switch (m_state) {
        case StepState::Good: draw("check", t.good); break;
        case StepState::Warned: draw("warning", t.warn); break;
        case StepState::Failed: draw("close", t.bad); break;
        case StepState::NotNeeded: draw("minus", t.ink3); break;
        case StepState::Running: draw("refresh", t.accent); break;
        case StepState::Waiting:
        case StepState::Stopped: draw("circle", t.ink3); break;
        }
    }

private:
    StepState m_state = StepState::Waiting;
};

} // namespace

class TestPanel::Row : public QWidget {
public:
    Row(TestPanel* panel, bool line) : QWidget(panel) {
        auto* down = new QVBoxLayout(this);
        down->setContentsMargins(0, 0, 0, 0);
        down->setSpacing(8);
        if (line) {
            m_line = widgets::hairline(this);
            down->addWidget(m_line);
        }
        auto* across = new QHBoxLayout;
        across->setSpacing(10);
        m_mark = new Mark(this);
        across->addWidget(m_mark, 0, Qt::AlignTop);
        auto* texts = new QVBoxLayout;
        texts->setSpacing(3);
        const auto add = [&](theme::Face face, theme::Ink ink) {
            auto* label = new widgets::PlainLabel({}, this, face, ink);
            label->setWordWrap(true);
            texts->addWidget(label);
            return label;
        };
        m_title = add(theme::Face::Text, theme::Ink::Secondary);
        m_seen = add(theme::Face::Small, theme::Ink::Secondary);
        m_next = add(theme::Face::Small, theme::Ink::Primary);
        m_buttons = new QWidget(this);
        auto* buttons = new QHBoxLayout(m_buttons);
        buttons->setContentsMargins(0, 4, 0, 0);
        buttons->setSpacing(theme::kGap);
        m_tls = makeSmallButton(m_buttons, TestPanel::tr("Turn on TLS"), theme::ButtonKind::Normal, [panel] {
            panel->m_startButton->setFocus(); // This button is about to be hidden.
            emit panel->tlsWanted();
        });
        buttons->addWidget(m_tls);
        m_certificate = (new widgets::Button(widgets::localAction(panel, TestPanel::tr("Show certificate"), [panel] { panel->showCertificate(); }), theme::ButtonKind::Normal, m_buttons))->small();
        buttons->addWidget(m_certificate);
        buttons->addWidget((new widgets::Button(widgets::localAction(panel, TestPanel::tr("Copy report"),
                                                                     [panel] { panel->copyTicket(); }),
                                                theme::ButtonKind::Quiet, m_buttons))
                               ->small());
        buttons->addStretch(1);
        texts->addWidget(m_buttons);
        across->addLayout(texts, 1);
        down->addLayout(across);
    }
    void show(const models::client::ClientConfig& config, const StepReport& report, const QString& login) {
        const auto words = describeStepOf(config, report, login);
        showWords(report.state, words.title, words.seen, words.next);
        m_buttons->setVisible(report.state == StepState::Failed || report.state == StepState::Warned);
        m_tls->setVisible((report.finding == Finding::TlsWanted || report.finding == Finding::ClosedAtOnce) &&
                          report.step != TestStep::Addresses && !usesTls(models::connections::formOf(config).protocol));
        m_certificate->setVisible(std::ranges::any_of(report.places, [](const auto& place) {
            return place.at == TestStep::Tls && place.finding != Finding::None && !place.chain.isEmpty();
        }));
    }
    void showWords(StepState state, const QString& title, const QString& seen, const QString& next) {
        const bool over = state != StepState::Waiting && state != StepState::NotNeeded && state != StepState::Stopped;
        m_mark->set(state);
        m_title->setFace(over ? theme::Face::Strong : theme::Face::Text);
        m_title->setInk(over ? theme::Ink::Primary : theme::Ink::Secondary);
        const auto say = [](widgets::PlainLabel* label, const QString& text) {
            label->setText(text);
            label->setVisible(!text.isEmpty());
        };
        say(m_title, title);
        say(m_seen, seen);
        say(m_next, next);
        m_buttons->hide();
        setAccessibleName(title);
        setAccessibleDescription(seen + QLatin1Char(' ') + next);
    }

    /// The first one that is seen has none.
    void showLine(bool on) { m_line->setVisible(on); }

private:
    QWidget* m_line = nullptr;
    Mark* m_mark;
    widgets::PlainLabel* m_title;
    widgets::PlainLabel* m_seen;
    widgets::PlainLabel* m_next;
    QWidget* m_buttons;
    widgets::Button* m_tls;
    widgets::Button* m_certificate;
};

TestPanel::TestPanel(QWidget* parent) : QWidget(parent), m_runner(new models::connections::ConnectionTestRunner(this)) {
    auto* down = new QVBoxLayout(this);
    down->setContentsMargins(22, 16, 22, 16);
    down->setSpacing(10);
    auto* head = new QHBoxLayout;
    m_start = widgets::localAction(this, tr("Test"), [this] { start(); });
    m_stop = widgets::localAction(this, tr("Stop"), [this] { stop(); });
    m_startButton = (new widgets::Button(m_start, theme::ButtonKind::Normal, this))->small();
    m_stopButton = (new widgets::Button(m_stop, theme::ButtonKind::Normal, this))->small();
    head->addWidget(m_startButton);
    head->addWidget(m_stopButton);
    head->addStretch(1);
    down->addLayout(head);
    for (int i = 0; i < kTestSteps; ++i) {
        m_rows.append(new Row(this, i > 0));
        down->addWidget(m_rows.last());
    }
    m_serviceLayout = new QVBoxLayout;
    m_serviceLayout->setSpacing(down->spacing());
    down->addLayout(m_serviceLayout);
    m_verdict = new widgets::PlainLabel({}, this, theme::Face::Small, theme::Ink::Secondary);
    m_verdict->setWordWrap(true);
    down->addWidget(m_verdict);
    down->addStretch(1);
    connect(m_runner, &models::connections::ConnectionTestRunner::stepReported, this, &TestPanel::take);
    connect(m_runner, &models::connections::ConnectionTestRunner::finished, this, &TestPanel::finish);
    clear();
    refreshButtons();
}

void TestPanel::setSubject(const models::client::ClientConfig& config, const QString& login, const QString& why) {
    const bool other = m_config != config || m_login != login;
    m_config = config;
    m_login = login;
    m_why = why;
    // A verdict about other settings would mislead.
    if (other && (m_ran || isRunning())) {
        m_runner->cancel();
        m_ran = false;
        clear();
        m_verdict->setText(tr("The settings have changed since the test."));
        m_verdict->show();
    } else if (other) {
        clear();
    }
    refreshButtons();
}

void TestPanel::clear() {
    m_reports.clear();
    const QString way = m_config.properties.value(models::client::kRouteSetting);
    m_rows[static_cast<int>(TestStep::Route)]->setVisible(!way.isEmpty());
    m_rows[static_cast<int>(TestStep::Names)]->showLine(!way.isEmpty());
    for (int i = 0; i < kTestSteps; ++i) {
        StepReport report;
        report.step = static_cast<TestStep>(i);
        report.byKubectl = way.startsWith(QLatin1String("kubernetes://"));
        if (report.step == TestStep::Route)
            report.detail = way;
        m_reports.append(report);
        m_rows[i]->show(m_config, report, m_login);
    }
    m_serviceReceiver.reset();
    m_services.clear();
    m_clusterId.clear();
    for (const auto& service : models::connections::testedServicesOf(m_config))
        m_services.append({service});
    showServices();
    m_verdict->hide();
}

bool TestPanel::isRunning() const {
    return m_runner->running() ||
           std::ranges::any_of(m_services, [](const auto& report) { return report.state == StepState::Running; });
}

void TestPanel::stop() {
    m_runner->cancel();
    m_serviceReceiver.reset();
    for (auto& report : m_services)
        if (report.state == StepState::Running)
            report.state = StepState::Stopped;
    showServices();
    refreshButtons();
}

/// The services are tried beside the brokers, because each can be used while the others are down.
void TestPanel::startServices() {
    m_serviceReceiver = std::make_unique<QObject>();
    for (qsizetype i = 0; i < m_services.size(); ++i) {
        m_services[i].state = StepState::Running;
        models::task::run(
            m_serviceReceiver.get(),
            [config = m_config, service = m_services[i].service] {
                return models::connections::testService(config, service);
            },
            [this, i](const models::connections::ServiceReport& report) {
                m_services[i] = report;
                showServices();
                refreshButtons();
            },
            models::task::Lane::Blocking);
    }
    showServices();
}

void TestPanel::showServices() {
    while (m_serviceRows.size() > m_services.size())
        delete m_serviceRows.takeLast();
    while (m_serviceRows.size() < m_services.size()) {
        m_serviceRows.append(new Row(this, true));
        m_serviceLayout->addWidget(m_serviceRows.last());
    }
    for (qsizetype i = 0; i < m_services.size(); ++i) {
        const auto report = models::connections::comparedWithKafka(m_services[i], m_clusterId);
        m_serviceRows[i]->showWords(report.state, report.service.title, report.seen, report.next);
    }
}

void TestPanel::refreshButtons() {
    const bool running = isRunning();
    m_start->setText(m_ran ? tr("Test again") : tr("Test"));
    m_start->setEnabled(m_why.isEmpty() && !running);
    m_start->setToolTip(m_why.isEmpty() ? tr("Test the connection without saving it") : m_why.toHtmlEscaped());
    const bool focused = m_startButton->hasFocus() || m_stopButton->hasFocus();
    m_stopButton->setVisible(running);
    m_startButton->setVisible(!running);
    if (focused)
        (running ? m_stopButton : m_startButton)->setFocus(Qt::OtherFocusReason);
}

void TestPanel::start() {
    if (!m_why.isEmpty())
        return;
    clear();
    m_runner->start(m_config);
    startServices();
    refreshButtons();
}

void TestPanel::take(const StepReport& report) {
    const int at = static_cast<int>(report.step);
    m_reports[at] = report;
    m_rows[at]->show(m_config, report, m_login);
}

void TestPanel::finish(const TestOutcome& outcome) {
    m_ran = true;
    m_clusterId = outcome.clusterId;
    showServices();
    for (const auto& report : outcome.steps)
        take(report);
    QString verdict;
    if (outcome.cancelled)
        verdict = tr("Stopped.");
    else if (outcome.good)
        verdict = tr("Connected: %n broker(s).", nullptr, outcome.brokers);
    m_verdict->setInk(outcome.good ? theme::Ink::Good : theme::Ink::Secondary);
    m_verdict->setText(verdict);
    m_verdict->setVisible(!verdict.isEmpty());
    refreshButtons();
    QAccessibleEvent told(this, QAccessible::Alert);
    QAccessible::updateAccessibility(&told);
}

void TestPanel::copyTicket() { QApplication::clipboard()->setText(ticketText(m_reports, m_config.bootstrapServers, m_login)); }

void TestPanel::showCertificate() {
    for (const auto& report : m_reports) {
        for (const auto& place : report.places) {
            if (place.finding == Finding::None || place.at != TestStep::Tls || place.chain.isEmpty())
                continue;
            auto* dialog = new widgets::Dialog(tr("Certificate of %1").arg(place.name().left(200)),
                                               tr("As sent by the server, not verified."), this);
            for (const auto& one : place.chain) {
                if (&one != &place.chain.first())
                    dialog->body()->addWidget(widgets::hairline(dialog));
                auto* text = new widgets::PlainLabel(certificateText(one), dialog, theme::Face::MonoSmall);
                text->setWordWrap(true);
                dialog->body()->addWidget(text);
            }
            QStringList texts;
            for (const auto& one : place.chain)
                texts.append(certificateText(one));
            dialog->addChoice(tr("Copy"), theme::ButtonKind::Quiet, [texts] { QApplication::clipboard()->setText(texts.join(QStringLiteral("\n\n"))); });
            dialog->addChoice(tr("Close"), theme::ButtonKind::Primary, [dialog] { dialog->dismiss(); });
            dialog->open();
            return;
        }
    }
}

} // namespace ui::connections
