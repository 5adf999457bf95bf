#include "ui/state/export_view.h"

#include "models/base/flag_hints.h"
#include "ui/changes/save_text.h"
#include "ui/shell/error_text.h"
#include "ui/widgets/code_editor.h"
#include "ui/widgets/label.h"
#include "ui/widgets/state_view.h"

#include <QComboBox>
#include <QLineEdit>

namespace ui::state {
namespace {

using namespace Qt::StringLiterals;

struct ExportFormat {
    QString id;
    QString title;
    QString fileName;
    QStringList options = {}; ///< The two parameters of `state export` that its fields set, if it has any.
    QStringList optionTitles = {};
};

QList<ExportFormat> exportFormats() {
    const QStringList service{u"project"_s, u"service"_s};
    return {{u"yaml"_s, ExportView::tr("Samsa's YAML"), u"state.yaml"_s},
            {u"strimzi"_s,
             ExportView::tr("Strimzi resources"),
             u"strimzi.yaml"_s,
             {u"strimzi-cluster"_s, u"namespace"_s},
             {ExportView::tr("Kafka resource"), ExportView::tr("Namespace")}},
            {u"terraform-kafka"_s, ExportView::tr("Terraform for any Kafka"), u"kafka.tf"_s},
            {u"terraform-confluent"_s,
             ExportView::tr("Terraform for Confluent Cloud"),
             u"confluent.tf"_s,
             service,
             {ExportView::tr("Environment ID"), ExportView::tr("Cluster ID")}},
            {u"terraform-aiven"_s,
             ExportView::tr("Terraform for Aiven"),
             u"aiven.tf"_s,
             service,
             {ExportView::tr("Project"), ExportView::tr("Service name")}},
            {u"terraform-ovh"_s,
             ExportView::tr("Terraform for OVHcloud"),
             u"ovh.tf"_s,
             service,
             {ExportView::tr("Project ID"), ExportView::tr("Cluster ID")}}};
}

} // namespace

ExportView::ExportView(shell::PageContext& context, models::changes::ChangeService* changes, QAction* reload,
                       QWidget* parent)
    : Card(tr("Preview"), {}, parent)
    , m_context(context)
    , m_changes(changes)
    , m_reload(reload)
    , m_query(new models::changes::Poller(changes, {}, {}, this, {}))
    , m_format(new QComboBox(this))
    , m_first(new QLineEdit(this))
    , m_second(new QLineEdit(this))
    , m_notes(new widgets::PlainLabel({}, this, theme::Face::Text, theme::Ink::Warn))
    , m_preview(new widgets::CodeEditor(widgets::Syntax::Plain, this))
    , m_stack(new widgets::StateStack(m_preview, this)) {
    auto* row = new QHBoxLayout;
    m_format->setAccessibleName(tr("Format"));
    for (const auto& format : exportFormats())
        m_format->addItem(format.title, format.id);
    head()->addWidget(m_format);
    for (auto* field : {m_first, m_second}) {
        field->setAccessibleName(tr("Option of the format"));
        field->setToolTip(tr("Leave this empty to use the value from the connection."));
        connect(field, &QLineEdit::textEdited, this, &ExportView::choicesChanged);
        row->addWidget(field);
    }
    body()->addLayout(row);
    m_notes->setWordWrap(true);
    body()->addWidget(m_notes);
    m_preview->setReadOnly(true);
    m_preview->setAccessibleName(tr("Preview of the export"));
    body()->addWidget(m_stack, 1);

    connect(m_format, &QComboBox::currentIndexChanged, this, [this] {
        showOptions();
        emit choicesChanged();
    });
    connect(m_query, &models::changes::Poller::answered, this, &ExportView::showAnswer);
    connect(m_query, &models::changes::Poller::finished, this, [this] {
        if (const auto& error = m_query->error()) {
            const auto words = shell::errorText(*error);
            m_stack->state()->showFailed(tr("The state could not be exported"), words.reason, words.nextStep, m_reload);
        }
    });
    showOptions();
    invalidate();
}

QString ExportView::format() const {
    return m_format->currentData().toString();
}

void ExportView::setFormat(const QString& format) {
    m_format->setCurrentIndex(std::max(0, m_format->findData(format)));
}

void ExportView::showOptions() {
    const QStringList titles = exportFormats().at(m_format->currentIndex()).optionTitles;
    for (auto* field : {m_first, m_second}) {
        field->clear();
        field->setVisible(!titles.isEmpty());
        if (titles.isEmpty())
            continue;
        field->setPlaceholderText(field == m_first ? titles.first() : titles.last());
        field->setAccessibleName(field->placeholderText());
    }
}

void ExportView::invalidate() {
    m_query->release();
    m_text.clear();
    m_findings = Wording::beforeExport(m_changes->clusterName());
    m_notes->hide();
    m_stack->state()->showLoading(tr("Reading the state of %1").arg(m_changes->clusterName()));
    m_stack->showState();
    emit textChanged();
}

void ExportView::load(const models::state::Scope& scope) {
    invalidate();
    m_scope = scope;
    const ExportFormat chosen = exportFormats().at(m_format->currentIndex());
    models::operations::Arguments arguments;
    arguments.add(u"format"_s, chosen.id.section(u'-', 0, 0));
    if (chosen.id.contains(u'-'))
        arguments.add(u"provider"_s, chosen.id.section(u'-', 1));
    const QStringList values{m_first->text().trimmed(), m_second->text().trimmed()};
    for (qsizetype i = 0; i < chosen.options.size(); ++i)
        if (!values[i].isEmpty())
            arguments.add(chosen.options[i], values[i]);
    for (const auto kind : scope.kinds)
        arguments.add(u"kind"_s, idOf(kind));
    for (const auto& prefix : scope.prefixes)
        arguments.add(u"prefix"_s, prefix);
    m_query->setQuery(m_changes->target().registry->find(u"state export"_s)->query, arguments);
    m_query->refresh();
}

void ExportView::showAnswer(const models::operations::Answer& answer) {
    m_text = answer.sections.first().table.rows.first().cells.first().text;
    m_preview->setText(m_text);
    const auto& state = std::any_cast<const models::state::ClusterState&>(answer.detail);
    m_findings = Wording::ofExport(m_changes->clusterName(), state, m_scope);
    QStringList notes = answer.notes;
    for (const auto& gap : state.gaps) // The summary has these.
        notes.removeAll(gap.text);
    // Only the other tools' formats repeat every note in their comments.
    if (format() != u"yaml" && notes.size() > 1)
        notes = {tr("The comments at the top have %n note(s) on what is left out or needs your attention.", nullptr,
                    static_cast<int>(notes.size()))};
    m_notes->setText(models::withoutFlagHints(notes.join(u' ')));
    m_notes->setInk(format() == u"yaml" ? theme::Ink::Secondary : theme::Ink::Warn);
    m_notes->setVisible(!m_notes->text().isEmpty());
    m_stack->showContent();
    emit textChanged();
}

void ExportView::save() {
    changes::saveText(this, tr("Save the export"), exportFormats().at(m_format->currentIndex()).fileName, m_text,
                      [this](bool saved, const QString& sentence) {
                          m_context.notify({sentence, saved ? theme::Tone::Good : theme::Tone::Bad});
                      });
}

void ExportView::copy() {
    m_context.copy(m_text, tr("the export"));
}

} // namespace ui::state
