#include "ui/connect/connector_editor.h"

#include "models/base/flag_hints.h"
#include "models/connect/config_text.h"
#include "models/connect/secret_masking.h"
#include "ui/connect/config_form.h"
#include "ui/connect/connector_actions.h"
#include "ui/connect/connector_feed.h"
#include "ui/widgets/button.h"
#include "ui/widgets/card.h"
#include "ui/widgets/code_editor.h"
#include "ui/widgets/fields.h"
#include "ui/widgets/label.h"
#include "ui/widgets/many.h"
#include "ui/widgets/state_view.h"

#include <QCheckBox>
#include <QFocusEvent>
#include <QFormLayout>
#include <QScopedValueRollback>
#include <QScrollBar>

namespace ui::connect {

using namespace models::connect;
using namespace Qt::StringLiterals;
using models::changes::Poller;
using models::operations::Answer;
using theme::Tone;

namespace {

const QString kDraftKey = u"connectors.draft"_s;
constexpr std::array kInitialStates{State::Running, State::Paused, State::Stopped};

/// Whether other settings come and go with this one's value.
bool shapesForm(const Setting& setting) {
    return !setting.dependents.isEmpty() || setting.type == u"CLASS" || setting.name == u"transforms" ||
           setting.name == u"predicates";
}

} // namespace

ConnectorEditor::ConnectorEditor(shell::PageContext& context, changes::ChangeFlow* flow, QWidget* parent)
    : QWidget(parent)
    , m_context(context)
    , m_flow(flow)
    , m_loader(new Poller(flow->service(), {}, {}, this, kNeedsConnect))
    , m_pluginLoader(new Poller(flow->service(), {}, {}, this, kNeedsConnect))
    , m_validator(new Poller(flow->service(), {}, {}, this, kNeedsConnect)) {
    auto* content = new QWidget(this);
    auto* cards = widgets::cardRow();
    for (auto* card : {makeFormCard(content), makeJsonCard(content)}) {
        card->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
        cards->addWidget(card, 1);
    }
    widgets::pageLayout(content)->addLayout(cards, 1);
    m_stack = new widgets::StateStack(content, this);
    m_stack->state()->asCard();
    m_stack->state()->asSecond();
    auto* whole = new QVBoxLayout(this);
    whole->setContentsMargins({});
    whole->addWidget(m_stack);

    connect(m_loader, &Poller::answered, this, [this](const Answer& answer) {
        const auto& details = std::any_cast<const ConnectorDetails&>(answer.detail);
        const auto& connector = details.connector;
        ConnectorDraft loaded{connector.cluster, connector.name, connector.config, connector.config};
        if (m_prepare)
            m_prepare(loaded);
        begin(loaded);
    });
    auto* again = widgets::localAction(this, tr("Try again"), [this] { m_loader->refresh(); });
    connect(m_loader, &Poller::finished, this, [this, again] {
        if (const auto& error = m_loader->error())
            m_stack->state()->showFailed(tr("The connector could not be loaded"), models::withoutFlagHints(error->why),
                                         {}, again);
    });
    connect(m_pluginLoader, &Poller::answered, this,
            [this](const Answer& answer) { m_plugins = std::any_cast<const QList<Plugin>&>(answer.detail); });
    connect(m_pluginLoader, &Poller::finished, this, [this] {
        const auto& error = m_pluginLoader->error();
        m_pluginProblem =
            error ? tr("The plugins could not be listed: %1").arg(models::withoutFlagHints(error->why)) : QString();
        showPlugins();
        showDraft();
    });
    context.onTick(this, [this] {
        if (!m_pluginProblem.isEmpty())
            m_pluginLoader->poll();
    });
    connect(m_validator, &Poller::answered, this,
            [this](const Answer& answer) { m_validation = std::any_cast<const Validation&>(answer.detail); });
    connect(m_validator, &Poller::finished, this, &ConnectorEditor::takeValidation);
}

QWidget* ConnectorEditor::makeFormCard(QWidget* parent) {
    auto* card = new widgets::Card(parent);
    auto* content = new QWidget(card);
    m_head = widgets::formLayout();
    auto* top = new QVBoxLayout;
    top->setContentsMargins(theme::kPad, 12, theme::kPad, theme::kGap);
    top->setSpacing(theme::kGap);
    top->addLayout(m_head);
    auto* layout = new QVBoxLayout(content);
    layout->setContentsMargins({});
    layout->setSpacing(0);
    layout->addLayout(top);
    const auto addBox = [&](const QString& label) {
        auto* box = new QComboBox(content);
        box->setAccessibleName(label);
        box->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
        m_head->addRow(label, box);
        return box;
    };
    m_clusterBox = addBox(tr("Connect cluster"));
    m_pluginBox = addBox(tr("Plugin"));
    m_stateBox = addBox(tr("Initial state"));
    for (const State state : kInitialStates)
        m_stateBox->addItem(titleOf(state));
    m_search = new widgets::SearchField(tr("Find a setting"), content, {});
    m_showsAll = new QCheckBox(tr("All settings"), content);
    auto* bar = new QHBoxLayout;
    bar->addWidget(m_search, 1);
    bar->addWidget(m_showsAll);
    top->addLayout(bar);
    m_problem = (new widgets::PlainLabel({}, content, theme::Face::Text, theme::Ink::Bad))->lines(3);
    top->addWidget(m_problem);
    layout->addWidget(widgets::hairline(content));
    m_form = new ConfigForm(m_showsAll, content);
    layout->addWidget(m_form, 1);
    card->fill(content);

    connect(m_clusterBox, &QComboBox::activated, this, &ConnectorEditor::chooseCluster);
    connect(m_pluginBox, &QComboBox::activated, this, [this] {
        m_validation = {};
        takeField(kClassSetting, m_pluginBox->currentData().toString());
        validate();
    });
    connect(m_stateBox, &QComboBox::activated, this, [this](int index) {
        m_draft.initialState = kInitialStates.at(static_cast<size_t>(index));
        save();
    });
    connect(m_search, &widgets::SearchField::searched, this, &ConnectorEditor::showDraft);
    connect(m_showsAll, &QCheckBox::toggled, this, &ConnectorEditor::showDraft);
    connect(m_form, &ConfigForm::edited, this, &ConnectorEditor::takeField);
    connect(m_form, &ConfigForm::committed, this, &ConnectorEditor::commitField);
    return card;
}

QWidget* ConnectorEditor::makeJsonCard(QWidget* parent) {
    auto* card = new widgets::Card(tr("JSON"), tr("A mask keeps its secret"), parent);
    m_json = new widgets::CodeEditor(widgets::Syntax::Json, card);
    m_json->setAccessibleName(tr("Settings as JSON"));
    m_json->installEventFilter(this);
    card->body()->addWidget(m_json, 1);
    connect(m_json, &QPlainTextEdit::textChanged, this, &ConnectorEditor::takeJson);
    return card;
}

bool ConnectorEditor::hasSavedDraft(const shell::PageContext& context) {
    return !context.tabState(kDraftKey).toMap().isEmpty();
}

void ConnectorEditor::restore() {
    begin(ConnectorDraft::fromSaved(m_context.tabState(kDraftKey).toMap()));
}

void ConnectorEditor::startNew(const QString& cluster, const QString& plugin) {
    const Config config = plugin.isEmpty() ? Config() : Config{{kClassSetting, plugin}};
    begin({.cluster = cluster, .original = config, .config = config});
}

void ConnectorEditor::startEdit(const QString& cluster, const QString& name,
                                const std::function<void(ConnectorDraft&)>& prepare) {
    discard();
    m_draft = {cluster, name};
    m_prepare = prepare;
    m_stack->state()->showLoading(tr("Loading the connector"));
    m_stack->showState();
    m_loader->setQuery(describeQuery(cluster, name));
    m_loader->poll();
    emit changed();
}

void ConnectorEditor::discard() {
    for (auto* poller : {m_loader, m_pluginLoader, m_validator})
        poller->release();
    m_form->clear();
    m_draft = {};
    m_validation = {};
    m_validated.clear();
    m_repaired.clear();
    for (auto* problem : {&m_pluginProblem, &m_validationProblem, &m_jsonProblem})
        problem->clear();
    m_isValidating = m_showsMissing = m_wantsPlan = false;
    m_search->clear();
    showJson();
    save();
}

void ConnectorEditor::begin(const ConnectorDraft& draft) {
    discard();
    m_draft = draft;
    m_showsMissing = !draft.existing.isEmpty();
    m_clusterBox->clear();
    for (const auto& cluster : connectClustersOf(m_flow->service()->target().info().config))
        m_clusterBox->addItem(cluster.name);
    if (m_draft.cluster.isEmpty())
        m_draft.cluster = m_clusterBox->itemText(0);
    m_clusterBox->setCurrentIndex(m_clusterBox->findText(m_draft.cluster));
    m_head->setRowVisible(m_clusterBox,
                          draft.existing.isEmpty() && (m_clusterBox->count() > 1 || m_clusterBox->currentIndex() < 0));
    m_head->setRowVisible(m_stateBox, draft.existing.isEmpty());
    m_stack->showContent();
    loadPlugins();
    showJson();
    save();
    validate();
}

void ConnectorEditor::chooseCluster() {
    m_draft.cluster = m_clusterBox->currentText();
    loadPlugins();
    save();
    validate();
}

void ConnectorEditor::loadPlugins() {
    const bool isCloud = connectClusterNamed(*m_flow->service(), m_draft.cluster).isCloud;
    if (isCloud)
        m_draft.initialState = State::Running;
    m_stateBox->setEnabled(!isCloud);
    m_stateBox->setToolTip(isCloud ? tr("Confluent Cloud starts every new connector") : QString());
    m_stateBox->setCurrentText(titleOf(m_draft.initialState));
    m_plugins.clear();
    showPlugins();
    m_pluginLoader->setQuery(pluginsQuery(m_draft.cluster));
    m_pluginLoader->poll();
}

void ConnectorEditor::showPlugins() {
    const QString chosen = m_draft.config.value(kClassSetting);
    m_pluginBox->clear();
    m_pluginBox->setPlaceholderText(tr("Choose a plugin"));
    for (const auto& plugin : std::as_const(m_plugins))
        if (plugin.isConnector() && m_pluginBox->findData(plugin.className) < 0)
            m_pluginBox->addItem(u"%1 (%2)"_s.arg(shortClassName(plugin.className), plugin.type), plugin.className);
    if (!chosen.isEmpty() && m_pluginBox->findData(chosen) < 0)
        m_pluginBox->addItem(shortClassName(chosen), chosen);
    m_pluginBox->setCurrentIndex(m_pluginBox->findData(chosen));
}

void ConnectorEditor::takeField(const QString& name, const QString& value) {
    const Config before = m_draft.config;
    if (!value.isEmpty())
        m_draft.setShownValue(name, value);
    else if (m_draft.original.value(name) == kMask)
        m_draft.config.insert(name, kMask);
    else
        m_draft.config.remove(name);
    showJson();
    noteEdit(before);
}

void ConnectorEditor::commitField(const QString& name) {
    const auto setting = std::ranges::find(m_validation.settings, name, &Setting::name);
    if (!m_wantsPlan && (m_repaired.contains(name) || (setting != m_validation.settings.end() && shapesForm(*setting))))
        validate();
    else
        showDraft();
}

void ConnectorEditor::takeJson() {
    if (m_isFillingJson || m_json->text() == m_jsonText)
        return;
    m_jsonText = m_json->text();
    const auto parsed = m_json->text().trimmed().isEmpty() ? Config() : parseConfig(m_json->text());
    const Config before = m_draft.config;
    m_jsonProblem = parsed ? QString() : tr("The form waits until the JSON is valid: %1").arg(parsed.error().why);
    if (parsed)
        m_draft.setShownConfig(*parsed);
    if (before.value(kClassSetting) != m_draft.config.value(kClassSetting))
        showPlugins();
    noteEdit(before);
}

void ConnectorEditor::noteEdit(const Config& before) {
    m_wantsPlan = false;
    for (auto& setting : m_validation.settings) {
        if (setting.errors.isEmpty() || before.value(setting.name) == m_draft.config.value(setting.name))
            continue;
        if (m_showsMissing || before.contains(setting.name))
            m_repaired.insert(setting.name);
        setting.errors.clear();
    }
    save();
    showDraft();
}

bool ConnectorEditor::eventFilter(QObject* watched, QEvent* event) {
    if (event->type() == QEvent::FocusOut && m_jsonProblem.isEmpty()) {
        const auto reason = static_cast<QFocusEvent*>(event)->reason();
        if (reason != Qt::ActiveWindowFocusReason && reason != Qt::PopupFocusReason && isVisible()) {
            showJson(); // Secrets that were typed there become masks.
            if (m_draft.config != m_validated)
                validate();
        }
    }
    return QWidget::eventFilter(watched, event);
}

void ConnectorEditor::check() {
    m_showsMissing = true;
    validate();
}

void ConnectorEditor::review() {
    m_wantsPlan = true;
    check();
}

void ConnectorEditor::validate() {
    const bool isUnderWay = m_isValidating && m_validated == m_draft.config;
    m_validated = m_draft.config;
    m_validationProblem.clear();
    m_repaired.clear();
    m_isValidating = !m_draft.config.value(kClassSetting).isEmpty();
    if (!m_isValidating) {
        m_validator->release();
    } else if (!isUnderWay) {
        Config asked = m_draft.config;
        if (!m_draft.problemOfName().isEmpty() || !asked.contains(kNameSetting)) // A worker validates nothing without.
            asked.insert(kNameSetting, m_draft.existing.isEmpty() ? u"new-connector"_s : m_draft.existing);
        m_validator->setQuery(validateQuery(m_draft.cluster, asked, m_draft.existing));
        m_validator->poll();
    }
    showDraft();
}

void ConnectorEditor::takeValidation() {
    m_isValidating = false;
    if (const auto& error = m_validator->error()) {
        m_validationProblem = tr("The settings could not be checked: %1").arg(models::withoutFlagHints(error->why));
    } else {
        m_draft.learn(m_validation);
        for (auto& setting : m_validation.settings) // The user may have typed on meanwhile.
            if (m_validated.value(setting.name) != m_draft.config.value(setting.name))
                setting.errors.clear();
        save();
    }
    if (!m_json->hasFocus() && m_jsonProblem.isEmpty())
        showJson();
    showDraft();
    if (std::exchange(m_wantsPlan, false) && m_validationProblem.isEmpty() && isVisible())
        showPlan();
}

void ConnectorEditor::showPlan() {
    const auto validation = shownValidation();
    for (const auto& setting : validation.settings)
        if (!setting.errors.isEmpty())
            return m_form->focusSetting(setting.name);
    if (!m_draft.problemOfName().isEmpty())
        return;
    m_flow->start(m_draft.change(), true, [self = QPointer(this), sent = m_draft] {
        if (!self || self->m_draft.existing != sent.existing)
            return;
        const QString name = sent.existing.isEmpty() ? sent.config.value(kNameSetting) : sent.existing;
        if (self->m_draft.config == sent.config) {
            self->discard();
            emit self->applied(sent.cluster, name);
        } else if (self->m_draft.config.value(kNameSetting, name) == name) { // What was typed since is an edit of it.
            auto rest = self->m_draft;
            rest.existing = name;
            rest.original = sent.shownConfig();
            self->begin(rest);
        }
    });
}

Validation ConnectorEditor::shownValidation() const {
    Validation shown = m_validation;
    if (std::ranges::count(shown.settings, kNameSetting, &Setting::name) == 0)
        shown.settings.prepend({.name = kNameSetting, .required = true});
    for (auto& setting : shown.settings) {
        if (const QString problem = setting.name == kNameSetting ? m_draft.problemOfName() : QString();
            !problem.isEmpty())
            setting.errors = {problem};
        if (!m_showsMissing && !m_draft.config.contains(setting.name))
            setting.errors.clear();
    }
    return shown;
}

void ConnectorEditor::showDraft() {
    const auto validation = shownValidation();
    m_form->setScope(m_search->text(), m_showsAll->isChecked());
    m_form->showDraft(m_draft, validation);
    m_form->setEnabled(m_jsonProblem.isEmpty());
    m_pluginBox->setEnabled(m_jsonProblem.isEmpty());
    QStringList problems{m_jsonProblem, m_validationProblem};
    for (const auto& setting : validation.settings) // These two have no field to show their errors.
        if (setting.name == kClassSetting || (setting.name == kNameSetting && !m_draft.existing.isEmpty()))
            problems += setting.errors;
    problems.append(m_pluginProblem);
    problems.removeAll(QString());
    m_problem->setText(problems.value(0));
    m_problem->setVisible(!problems.isEmpty());
    emit changed();
}

void ConnectorEditor::showJson() {
    const QString text = configJson(m_draft.shownConfig());
    if (text == m_json->text())
        return;
    const QScopedValueRollback filling(m_isFillingJson, true);
    m_jsonText = text;
    const int scrolled = m_json->verticalScrollBar()->value();
    m_json->setText(text);
    m_json->verticalScrollBar()->setValue(scrolled);
}

void ConnectorEditor::save() {
    m_context.setTabState(kDraftKey, m_draft.isChanged() ? m_draft.toSaved() : QVariant());
}

QString ConnectorEditor::refusal() const {
    if (!m_stack->showsContent())
        return tr("The connector has not loaded");
    if (!m_jsonProblem.isEmpty())
        return tr("Correct the JSON first");
    return m_draft.config.value(kClassSetting).isEmpty() ? tr("Choose a plugin first") : QString();
}

shell::Pill ConnectorEditor::verdict() const {
    if (!refusal().isEmpty())
        return {};
    if (m_isValidating)
        return {tr("Checking…"), Tone::Info};
    if (const int errors = shownValidation().errorCount(); errors > 0)
        return {tr("%n error(s)", nullptr, errors), Tone::Bad};
    if (!m_validationProblem.isEmpty() || m_validated != m_draft.config || m_validation.errorCount() > 0 ||
        !m_draft.problemOfName().isEmpty())
        return {tr("Not checked")};
    if (!m_validation.unknown.isEmpty())
        return {tr("%n unknown setting(s)", nullptr, widgets::many(m_validation.unknown.size())), Tone::Warn};
    return {tr("No errors"), Tone::Good};
}

QWidget* ConnectorEditor::firstFocus() const {
    return m_draft.config.contains(kClassSetting) ? static_cast<QWidget*>(m_search) : m_pluginBox;
}

} // namespace ui::connect
