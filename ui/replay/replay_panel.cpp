#include "ui/replay/replay_panel.h"

#include "models/base/format.h"
#include "models/changes/change_service.h"
#include "models/client/registry_settings.h"
#include "models/replay/edits.h"
#include "models/replay/replay_messages.h"
#include "ui/changes/plan_view.h"
#include "ui/replay/edits_panel.h"
#include "ui/replay/file_preview.h"
#include "ui/shell/error_text.h"
#include "ui/widgets/button.h"
#include "ui/widgets/fields.h"
#include "ui/widgets/label.h"
#include "ui/widgets/many.h"
#include "ui/widgets/plan_dialog.h"

#include <QCheckBox>
#include <QComboBox>
#include <QFileDialog>
#include <QFormLayout>
#include <QLineEdit>
#include <QProgressBar>
#include <QSpinBox>
#include <QVBoxLayout>

namespace ui::replay {

using models::replay::Placement;
using models::replay::Progress;
namespace format = models::format;

namespace {
constexpr int kRateMax = 10'000'000;
constexpr int kBarMax = 1000;
} // namespace

namespace {

models::replay::ImportOptions importOptionsOf(const QLineEdit& keyField, const QComboBox& readAs) {
    return {keyField.text().trimmed(), readAs.currentIndex() == 1, readAs.currentIndex() == 2};
}

} // namespace

ReplayPanel::ReplayPanel(shell::PageContext& context, SendTools tools, QWidget* parent) : QWidget(parent), m_context(context), m_tools(std::move(tools)) {
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins({});
    auto* form = m_form = widgets::formLayout();
    m_what = new QComboBox(this);
    m_what->setAccessibleName(tr("Source"));
    form->addRow(tr("Source"), m_what);
    m_chosen = new widgets::PlainLabel({}, this, theme::Face::Text, theme::Ink::Secondary);
    m_chosen->asFormRow();
    form->addRow(tr("Selected"), m_chosen);
    m_fileRow = new QWidget(this);
    auto* fileLine = new QHBoxLayout(m_fileRow);
    fileLine->setContentsMargins({});
    m_file = new QLineEdit(m_fileRow);
    m_file->setAccessibleName(tr("File"));
    m_file->setPlaceholderText(tr("orders.json"));
    m_file->setToolTip(
        tr("JSON, CSV, or output from kcat -J, kafka-ui or samsa search; may be compressed with gzip or zstd"));
    widgets::setMono(m_file);
    fileLine->addWidget(m_file, 1);
    form->addRow(tr("File"), m_fileRow);
    m_preview = new FilePreview(this);
    m_keyField = new QLineEdit(this);
    m_keyField->setAccessibleName(tr("Key from"));
    m_keyField->setPlaceholderText(tr("customer.id"));
    m_keyField->setToolTip(tr("A message without a key gets one from this field of its value, or from this column"));
    widgets::setMono(m_keyField);
    form->addRow(tr("Key from"), m_keyField);
    m_readAs = new QComboBox(this);
    m_readAs->setAccessibleName(tr("Read as"));
    m_readAs->addItems({tr("the detected format"), tr("one value per JSON value or row"), tr("one value per line")});
    form->addRow(tr("Read as"), m_readAs);
    const auto look = [this] {
        m_preview->look(what() == File ? m_file->text().trimmed() : QString(), importOptionsOf(*m_keyField, *m_readAs));
    };
    connect(m_readAs, &QComboBox::currentIndexChanged, this, look);
    connect(m_file, &QLineEdit::textChanged, this, [this, look] {
        if (!m_running && !m_planning)
            m_progress->setText({}); // it was about another file
        look();
        check();
    });
    connect(m_keyField, &QLineEdit::textChanged, this, look);
    connect(m_what, &QComboBox::activated, this, [this] {
        m_progress->setText({}); // it was about something else
        showWhat();
    });
    m_cluster = new QComboBox(this);
    m_cluster->setAccessibleName(tr("To cluster"));
    form->addRow(tr("To cluster"), m_cluster);
    const auto line = [&](const QString& label, const QString& hint) {
        auto* field = new QLineEdit(this);
        field->setAccessibleName(label);
        field->setPlaceholderText(hint);
        widgets::setMono(field);
        form->addRow(label, field);
        connect(field, &QLineEdit::textChanged, this, [this] { check(); });
        return field;
    };
    m_target = line(tr("To topic"), tr("orders-again"));
    m_from = line(tr("From"), tr("first message"));
    m_from->setToolTip(
        tr("An offset, or a time like 2026-01-31 14:05, yesterday 14:05 or 2 h ago; empty: the first message"));
    m_until = line(tr("Until"), tr("the end"));
    m_until->setToolTip(tr("Where to stop: an offset, or a time like 2026-01-31 14:05, yesterday 14:05 or 2 h ago. "
                           "The message there is not sent. An offset applies to every partition. A time selects "
                           "every message with an earlier timestamp, wherever it is in its partition."));
    m_rate = new QSpinBox(this);
    m_rate->setRange(0, kRateMax);
    m_rate->setSpecialValueText(tr("no limit"));
    m_rate->setAccessibleName(tr("Messages per second"));
    m_rate->setSuffix(tr("/s"));
    form->addRow(tr("Rate limit"), m_rate);
    m_keep = new QCheckBox(tr("Keep partitions"), this);
    form->addRow(QString(), m_keep);
    m_back = new QCheckBox(tr("Back to the original topics"), this);
    m_back->setToolTip(tr("Send each message to the topic and partition where it failed, without its error headers"));
    connect(m_back, &QCheckBox::toggled, this, [this] { showWhat(); });
    int row = 0;
    QFormLayout::ItemRole role{};
    form->getWidgetPosition(m_cluster, &row, &role);
    form->insertRow(row, QString(), m_back); // it takes the place of what names a target
    m_edits = new EditsPanel(this);
    connect(m_edits, &EditsPanel::changed, this, [this] { check(); });
    m_edits->setPreview([this]() -> std::optional<models::replay::Order> {
        return what() == File || m_topic.isEmpty() ? std::nullopt : std::optional(wantedOrder());
    });
    column->addLayout(form);
    column->addWidget(m_edits); // no row of the form: its texts break
    m_problem = new widgets::PlainLabel({}, this, theme::Face::Small, theme::Ink::Bad);
    m_problem->setWordWrap(true);
    column->addWidget(m_preview); // below the buttons: it grows when the file has been read
    column->addWidget(m_problem);
    m_bar = new QProgressBar(this);
    m_bar->setRange(0, kBarMax);
    m_bar->setTextVisible(false);
    m_bar->setAccessibleName(tr("Replay progress"));
    m_bar->hide();
    column->addWidget(m_bar);
    m_progress = new widgets::PlainLabel({}, this);
    m_progress->setWordWrap(true);
    column->addWidget(m_progress);
    connect(m_rate, &QSpinBox::valueChanged, this, [this](int value) {
        if (m_running)
            m_replayContext->control.setRate(value);
    });
    connect(m_cluster, &QComboBox::activated, this, [this] {
        m_plainOffered = false; // that was another target
        check();
    });
    connect(m_target, &QLineEdit::textChanged, this, [this] {
        m_plainOffered = false;
        check();
    });
    context.onTick(this, [this] {
        if (m_running)
            showProgress();
        else if (m_planning && m_replayContext)
            if (const QString doing = m_replayContext->control.progress().waitingFor; !doing.isEmpty())
                m_progress->setText(doing);
    });
    setFocusProxy(m_what);
    setSelection({});
}

ReplayPanel::What ReplayPanel::what() const { return static_cast<What>(m_what->currentData().toInt()); }

void ReplayPanel::setSelection(const std::optional<models::replay::Selection>& selection, bool gone) {
    if (m_running || m_planning)
        return;
    const bool file = m_what->count() > 0 && what() == File; // chosen on this page: it stays
    m_selection = selection;
    m_back->setChecked(selection && selection->deadLetters);
    m_what->clear();
    m_what->addItem(tr("messages in this topic"), Range);
    if (selection)
        m_what->addItem(tr("selected messages"), Chosen);
    m_what->addItem(tr("messages from a file"), File);
    if (selection) {
        m_what->setCurrentIndex(m_what->findData(Chosen));
        QStringList partitions;
        for (const auto& range : selection->ranges)
            if (const QString name = QString::number(range.partition); !partitions.contains(name))
                partitions << name;
        m_chosen->setText((partitions.size() == 1 ? tr("%1 from partition %2") : tr("%1 from partitions %2"))
                              .arg(selection->what, partitions.mid(0, 12).join(QStringLiteral(", ")) +
                                                        (partitions.size() > 12 ? QStringLiteral("…") : QString())));
    } else if (file) {
        m_what->setCurrentIndex(m_what->findData(File));
    }
    showWhat();
    if (gone)
        m_problem->setText(tr("This selection is no longer available. Select the messages again."));
}

void ReplayPanel::showWhat() {
    const auto show = [this](QWidget* field, bool shown) { m_form->setRowVisible(field, shown); };
    show(m_chosen, what() == Chosen);
    show(m_fileRow, what() == File);
    m_preview->setVisible(what() == File);
    show(m_keyField, what() == File);
    show(m_readAs, what() == File);
    show(m_from, what() == Range);
    show(m_until, what() == Range);
    show(m_back, what() == Chosen && m_selection && m_selection->deadLetters);
    m_edits->setVisible(what() != File);
    for (QWidget* field : std::initializer_list<QWidget*>{m_cluster, m_target, m_keep})
        show(field, !returnsToOrigin());
    if (what() == File && m_target->text().isEmpty())
        m_target->setText(m_topic);
    check();
    emit sourceChanged();
}

bool ReplayPanel::returnsToOrigin() const {
    return what() == Chosen && m_selection && m_selection->deadLetters && m_back->isChecked();
}

void ReplayPanel::setReading(const models::client::ClientConfig& config, const models::serdes::Choice& key,
                             const models::serdes::Choice& value) {
    m_readingConfig = config;
    m_keyChoice = key;
    m_valueChoice = value;
}

models::replay::Order ReplayPanel::wantedOrder() const {
    models::replay::Order order;
    order.source = m_source;
    order.sourceTopic = m_topic;
    switch (what()) {
    case Range:
        order.from = models::replay::parseBound(m_from->text()).value_or(models::replay::Bound());
        order.until = models::replay::parseBound(m_until->text()).value_or(models::replay::Bound());
        break;
    case Chosen:
        order.sourceTopic = m_selection->topic;
        order.ranges = m_selection->ranges;
        order.chosen = true;
        break;
    case File:
        order.file = m_file->text().trimmed();
        order.reading = importOptionsOf(*m_keyField, *m_readAs);
        order.sourceTopic.clear(); // the file's own name
        return order;
    }
    models::replay::Edits edits;
    edits.list = m_edits->edits();
    edits.toOriginal = returnsToOrigin();
    if (!edits.list.isEmpty()) {
        edits.key = m_keyChoice;
        edits.value = m_valueChoice;
        edits.registry = models::client::registryOf(m_readingConfig).url;
    }
    if (!edits.isEmpty())
        order.edits = std::make_shared<const models::replay::Edits>(edits);
    return order;
}

void ReplayPanel::chooseFile() {
    const QString path = QFileDialog::getOpenFileName(
        this, tr("Import messages"), m_file->text(),
        tr("Messages (*.ndjson *.jsonl *.json *.csv *.tsv *.txt *.gz *.zst);;All files (*)"));
    if (!path.isEmpty())
        m_file->setText(path);
}

void ReplayPanel::makeActions(QWidget* page) {
    auto& actions = m_context.actions();
    const QString here = QStringLiteral("send");
    m_plan = actions.add({.id = QStringLiteral("send.plan"),
                          .text = tr("Show the plan"),
                          .key = QKeySequence(tr("Ctrl+Shift+R")),
                          .context = here,
                          .safety = shell::Safety::Changes,
                          .explanation = tr("Show what would be sent, and possible problems"),
                          .run = [this] { requestPlan(); }},
                         page);
    m_pause = actions.add({.id = QStringLiteral("send.pause"),
                           .text = tr("Pause the replay"),
                           .context = here,
                           .explanation = tr("Pause after the current batch. Press again to continue."),
                           .run =
                               [this] {
                                   if (m_replayContext)
                                       m_replayContext->control.setPaused(m_pause->isChecked());
                                   showProgress();
                               }},
                          page);
    m_pause->setCheckable(true);
    m_stop = actions.add({.id = QStringLiteral("send.stop"),
                          .text = tr("Stop the replay"),
                          .context = here,
                          .explanation = tr("Stop after the current batch. Run the same plan again to continue."),
                          .run =
                              [this] {
                                  if (m_replayContext)
                                      m_replayContext->control.stop();
                              }},
                         page);
    m_plain = actions.add(
        {.id = QStringLiteral("send.plain"),
         .text = tr("Send without transactions"),
         .context = here,
         .safety = shell::Safety::Changes,
         .explanation = tr("Send without transactions. No message is lost, but after a crash some may arrive twice."),
         .run = [this] { sendPlain(); }},
        page);
    m_browse = actions.add({.id = QStringLiteral("send.file"),
                            .text = tr("Choose…"),
                            .key = QKeySequence(tr("Ctrl+O")),
                            .context = here,
                            .explanation = tr("Choose a file of messages: JSON, CSV, or another tool's export"),
                            .run =
                                [this] {
                                    m_what->setCurrentIndex(m_what->findData(File));
                                    showWhat();
                                    chooseFile();
                                }},
                           page);
    m_fileRow->layout()->addWidget((new widgets::Button(m_browse, theme::ButtonKind::Normal, m_fileRow))->small());
    auto* way = new QHBoxLayout; // on its own: beside the others it has no room in a narrow window
    way->addStretch(1);
    way->addWidget(new widgets::Button(m_plain, theme::ButtonKind::Normal, this));
    // Above all that comes and goes with words: a button must not move away under the mouse.
    static_cast<QVBoxLayout*>(layout())->insertLayout(2, way);
    auto* row = new QHBoxLayout;
    row->addStretch(1);
    row->addWidget(new widgets::Button(m_stop, tr("Stop"), theme::ButtonKind::Quiet, this));
    row->addWidget(new widgets::Button(m_pause, tr("Pause"), theme::ButtonKind::Normal, this));
    auto* plan = new widgets::Button(m_plan, theme::ButtonKind::Normal, this);
    row->addWidget(plan);
    // Otherwise the primary button of this page sends a single message.
    connect(this, &ReplayPanel::sourceChanged, plan,
            [this, plan] { plan->setKind(sendsSelection() ? theme::ButtonKind::Primary : theme::ButtonKind::Normal); });
    static_cast<QVBoxLayout*>(layout())->insertLayout(2, row);
    check();
}

void ReplayPanel::setSource(const models::client::ClientConfig& config, const QString& clusterKey, const QString& topic) {
    const bool other = !m_topic.isEmpty() && (topic != m_topic || clusterKey != m_sourceKey);
    m_source = config;
    m_sourceKey = clusterKey;
    m_topic = topic;
    if (other) {
        // What was written for the other topic would be armed for this one.
        for (auto* field : {m_target, m_from, m_until, m_file, m_keyField})
            field->clear();
        m_readAs->setCurrentIndex(0);
        m_edits->clear();
        if (!m_running && !m_planning) // those have their own copy of the form
            m_progress->setText({});
        m_plainOffered = m_plainRequested = false;
    }
    refreshEndpoints();
}

void ReplayPanel::refreshEndpoints() {
    const QString chosen = m_cluster->currentIndex() >= 0 ? m_cluster->currentData().toString() : m_sourceKey;
    m_endpoints = m_tools.endpoints();
    m_cluster->clear();
    for (const auto& endpoint : m_endpoints)
        m_cluster->addItem(endpoint.name, endpoint.key);
    m_cluster->setCurrentIndex(std::max(0, m_cluster->findData(chosen)));
    check();
}

std::optional<Endpoint> ReplayPanel::endpoint() const {
    if (returnsToOrigin())
        for (const auto& endpoint : m_endpoints)
            if (endpoint.key == m_sourceKey)
                return endpoint;
    const int index = m_cluster->currentIndex();
    return index >= 0 && index < m_endpoints.size() ? std::optional(m_endpoints[index]) : std::nullopt;
}

void ReplayPanel::check() {
    if (m_plan == nullptr)
        return;
    QString problem;
    for (auto* field : {m_from, m_until}) {
        if (what() != Range)
            break;
        const auto bound = models::replay::parseBound(field->text());
        widgets::setFieldState(field, bound ? widgets::FieldState::Neutral : widgets::FieldState::Invalid);
        if (!bound)
            problem = bound.error().why;
    }
    if (problem.isEmpty() && what() != File)
        problem = m_edits->problem();
    m_problem->setText(problem);
    const auto to = endpoint();
    QString refusal = problem;
    if (!m_tools.database)
        refusal = tr("Not available: Samsa cannot open its database");
    else if (m_running || m_planning)
        refusal = m_running ? tr("A replay is already running") : tr("Preparing the plan");
    else if (what() == File && m_file->text().trimmed().isEmpty())
        refusal = tr("Select a file");
    else if (what() == Range && m_topic.isEmpty())
        refusal = tr("Select a topic first");
    else if (!to)
        refusal = tr("No cluster is connected");
    else if (!returnsToOrigin() && m_target->text().trimmed().isEmpty())
        refusal = tr("Enter the target topic");
    else if (const auto refused = to->changes->refusal())
        refusal = shell::whatFailed(*refused);
    m_plan->setRefusal(refusal);
    const QString idle = m_running ? QString() : tr("No replay is running");
    m_pause->setRefusal(idle);
    m_stop->setRefusal(m_planning ? QString() : idle); // a long file can be left in the middle
    m_pause->setVisible(m_running); // what stops nothing is not on the page
    m_stop->setVisible(m_running || m_planning);
    m_plain->setVisible(m_plainOffered);
    m_plain->setRefusal(!m_plainOffered                  ? tr("Only needed if the target cannot start a transaction")
                        : m_planning || m_plainRequested ? tr("Preparing the plan")
                        : m_running                      ? QString()
                                                         : refusal);
    m_browse->setRefusal(m_running || m_planning ? tr("A replay is already running") : QString());
    for (QWidget* field : std::initializer_list<QWidget*>{m_what, m_file, m_keyField, m_readAs, m_cluster, m_target,
                                                          m_from, m_until, m_keep, m_back, m_edits})
        field->setEnabled(!m_running && !m_planning);
    emit changed();
}

/// Where the target begins no transaction: what waits is stopped, and the same is planned anew, without.
void ReplayPanel::sendPlain() {
    if (!m_running) {
        requestPlan(true);
        return;
    }
    m_plainRequested = true;
    m_replayContext->control.stop();
    check();
}

void ReplayPanel::offerPlain(bool offer) {
    if (std::exchange(m_plainOffered, offer) != offer)
        check();
}

void ReplayPanel::requestPlan(bool withoutTransactions) {
    const auto to = endpoint();
    if (!to)
        return;
    models::replay::Order order = wantedOrder();
    order.target = to->config;
    order.targetTopic = m_target->text().trimmed();
    order.placement = m_keep->isChecked() ? Placement::Keep : Placement::ByKey;
    order.messagesPerSecond = m_rate->value();
    order.withoutTransactions = withoutTransactions;
    m_replayContext = std::make_shared<models::replay::ReplayContext>(m_tools.database);
    m_planning = true;
    m_plainOffered = false;
    m_bar->hide();
    m_progress->setInk(theme::Ink::Secondary);
    m_progress->setText(what() == File ? tr("Checking the file…") : tr("Checking both clusters…"));
    check();
    models::replay::ReplayMessages change{order, m_replayContext};
    for (const auto& from : std::as_const(m_endpoints))
        if (from.key == m_sourceKey && what() != File)
            change.source = from.changes->target().info();
    to->changes->plan(
        change, this, [this, service = QPointer(to->changes)](models::Result<models::operations::Plan> plan) {
            m_planning = false;
            m_progress->setText({});
            check();
            if (m_replayContext->control.stopping()) {
                m_progress->setText(tr("Stopped. Nothing was sent."));
                return;
            }
            if (!plan) {
                m_progress->setInk(theme::Ink::Bad);
                m_progress->setText(plan.error().code == models::ErrorCode::Refused
                                        ? plan.error().why
                                        : shell::whatFailed(plan.error()) + QLatin1Char(' ') +
                                              shell::nextStep(plan.error()));
                return;
            }
            offerPlain(m_replayContext->prepared && m_replayContext->prepared->transactional &&
                       !m_replayContext->prepared->earlier && m_replayContext->prepared->target.transactionsMustWait());
            if (!service)
                return;
            auto* dialog = changes::openPlan(*plan, service, m_context, this);
            connect(dialog, &widgets::PlanDialog::approved, this, [this, service, plan = *plan, dialog] {
                dialog->dismiss();
                if (service)
                    begin(service, plan);
            });
        });
}

void ReplayPanel::begin(models::changes::ChangeService* service, const models::operations::Plan& plan) {
    m_running = true;
    m_pause->setChecked(false);
    m_bar->setValue(0);
    m_bar->show();
    check();
    showProgress();
    service->apply(plan, this, [this, plan](models::Result<models::changes::Applied> outcome) {
        m_running = false;
        m_pause->setChecked(false);
        showProgress();
        m_bar->hide();
        const auto last = m_replayContext->control.progress();
        offerPlain(!outcome && last.noTransactions);
        if (std::exchange(m_plainRequested, false) && !outcome && last.noTransactions) {
            m_progress->setText({});
            requestPlan(true);
            return;
        }
        if (!outcome && outcome.error().code == models::ErrorCode::Cancelled && last.noTransactions) {
            m_progress->setInk(theme::Ink::Secondary);
            m_progress->setText(tr("Stopped. Nothing was sent."));
        } else if (!outcome && last.noTransactions) {
            m_progress->setInk(theme::Ink::Bad);
            m_progress->setText(tr("%1 Nothing was sent. You can send without transactions: no message is lost, but "
                                   "after a crash some may arrive twice.")
                                    .arg(shell::whatFailed(outcome.error())));
        } else if (!outcome) {
            m_progress->setInk(theme::Ink::Bad);
            m_progress->setText(
                tr("%1 Nothing is lost. Run the same plan again to continue.").arg(shell::whatFailed(outcome.error())));
        } else {
            const auto& report = *m_replayContext->report;
            QStringList sentences{
                report.finished ? tr("%1 message(s) arrived, %2, in %3.", nullptr, widgets::many(report.tally.sent))
                                      .arg(format::count(report.tally.sent), format::bytes(report.tally.bytes),
                                           format::duration(report.elapsedMs))
                                : tr("Stopped after %1 message(s). Run the same plan again to continue.", nullptr,
                                     widgets::many(report.tally.sent))
                                      .arg(format::count(report.tally.sent))};
            if (report.transactional && report.tally.repeatedMax == 0)
                sentences << tr("Each arrived once, for consumers with isolation.level=read_committed.");
            else if (report.tally.repeatedMax > 0)
                sentences << tr("None is missing. Up to %1 may have arrived twice.")
                                 .arg(format::count(report.tally.repeatedMax));
            else
                sentences << tr("None is missing, none was sent twice.");
            m_progress->setInk(report.finished ? theme::Ink::Good : theme::Ink::Secondary);
            m_progress->setText((sentences + report.notes).join(QLatin1Char(' ')));
            m_context.notify({tr("%1: %2").arg(report.finished ? plan.doneText : plan.title, outcome->verified),
                              report.finished ? theme::Tone::Good : theme::Tone::Neutral});
        }
        check();
    });
}

void ReplayPanel::showProgress() {
    if (!m_running)
        return;
    const auto progress = m_replayContext->control.progress();
    offerPlain(progress.noTransactions);
    m_bar->setValue(progress.offsetsTotal > 0 ? static_cast<int>(progress.offsetsDone * kBarMax / progress.offsetsTotal) : 0);
    QString text;
    switch (progress.phase) {
    case Progress::Phase::Starting: text = tr("Starting…"); break;
    case Progress::Phase::Waiting:
        text = tr("Waiting to retry: %1").arg(progress.waitingFor);
        if (progress.noTransactions)
            text += QLatin1Char(' ') + tr("Nothing has been sent yet.");
        break;
    case Progress::Phase::Paused:
        text = tr("Paused after %1 message(s), %2.", nullptr, widgets::many(progress.tally.sent))
                   .arg(format::count(progress.tally.sent), format::bytes(progress.tally.bytes));
        break;
    default:
        text =
            tr("%1 message(s) arrived, %2, %3, %4 of the range.", nullptr, widgets::many(progress.tally.sent))
                .arg(format::count(progress.tally.sent), format::bytes(progress.tally.bytes),
                     format::rate(progress.perSecond),
                     format::percent(
                         progress.offsetsTotal > 0 ? double(progress.offsetsDone) / double(progress.offsetsTotal) : 0));
    }
    m_progress->setInk(theme::Ink::Secondary);
    m_progress->setText(text);
}

} // namespace ui::replay
