#include "models/base/file_writer.h"
#include "models/base/task.h"
#include "models/changes/poller.h"
#include "ui/mirrors/dialogs.h"
#include "ui/shell/error_text.h"
#include "ui/widgets/code_editor.h"
#include "ui/widgets/dialog.h"
#include "ui/widgets/fields.h"
#include "ui/widgets/label.h"

#include <QCheckBox>
#include <QCoreApplication>
#include <QFileDialog>
#include <QFormLayout>
#include <QRegularExpression>
#include <QTimer>
#include <QVBoxLayout>

namespace ui::mirrors {

using namespace Qt::StringLiterals;

namespace {

class GenerateDialog : public widgets::Dialog {
    Q_DECLARE_TR_FUNCTIONS(GenerateDialog)
public:
    GenerateDialog(const ClusterChoices& sources, models::changes::ChangeService* cluster, shell::PageContext& context,
                   QWidget* parent)
        : Dialog(tr("Set up a mirror"),
                 tr("These settings make MirrorMaker copy another cluster to %1. They contain no passwords.")
                     .arg(cluster->clusterName()),
                 parent)
        , m_operation(*cluster->target().registry->find(u"mirror generate"_s))
        , m_query(new models::changes::Poller(cluster, {}, {}, this, {}))
        , m_typing(new QTimer(this))
        , m_source(new widgets::ChoiceBox(this))
        , m_format(new widgets::SegmentedChoice({tr("Properties file"), tr("Connectors")}, this))
        , m_topics(new QLineEdit(this))
        , m_keepNames(new QCheckBox(tr("Copies keep the names of their originals"), this))
        , m_text(new widgets::CodeEditor(widgets::Syntax::Plain, this))
        , m_notes(new widgets::PlainLabel({}, this, theme::Face::Small, theme::Ink::Secondary)) {
        m_source->setChoices(sources.names);
        m_source->setCurrentText(sources.chosen);
        m_topics->setPlaceholderText(tr("all, or names such as orders, shop.*"));
        m_text->setReadOnly(true);
        m_text->setAccessibleName(tr("Configuration"));
        m_notes->setWordWrap(true);
        auto* form = widgets::formLayout();
        body()->addLayout(form);
        const auto addRow = [form](const QString& label, QWidget* field) {
            field->setAccessibleName(label);
            form->addRow(label, field);
        };
        addRow(tr("Copy from"), m_source);
        addRow(tr("Format"), m_format);
        addRow(tr("Topics"), m_topics);
        form->addRow(QString(), m_keepNames);
        body()->addWidget(m_text, 1);
        body()->addWidget(m_notes);
        addChoice(tr("Close"), theme::ButtonKind::Quiet, [this] { dismiss(); });
        m_save = addChoice(tr("Save as\u2026"), theme::ButtonKind::Normal, [this] { save(); });
        m_copy = addChoice(tr("Copy"), theme::ButtonKind::Primary,
                           [this, &context] { context.copy(m_text->text(), tr("the configuration")); });

        m_typing->setSingleShot(true);
        m_typing->callOnTimeout(this, [this] { generate(); });
        const auto changed = [this] {
            m_query->release();
            showText({}, {tr("Asking both clusters for their brokers\u2026")});
            m_typing->start(150);
        };
        connect(m_source, &QComboBox::currentIndexChanged, this, changed);
        connect(m_format, &widgets::SegmentedChoice::chosen, this, changed);
        connect(m_topics, &QLineEdit::textChanged, this, changed);
        connect(m_keepNames, &QCheckBox::toggled, this, changed);
        connect(m_query, &models::changes::Poller::answered, this, [this](const models::operations::Answer& answer) {
            showText(answer.sections.first().table.rows.first().cells.first().text, answer.notes);
        });
        connect(m_query, &models::changes::Poller::finished, this, [this] {
            if (const auto& error = m_query->error())
                showText({}, {shell::whatFailed(*error)});
        });
        setPanelSize({820, 720});
        changed();
        open();
    }

private:
    [[nodiscard]] bool wantsConnectors() const { return m_format->current() == 1; }

    void generate() {
        static const QRegularExpression separator(u"[\\s,]+"_s);
        models::operations::Arguments arguments;
        arguments.add(u"source"_s, m_source->currentText());
        if (wantsConnectors())
            arguments.add(u"format"_s, u"connectors"_s);
        if (m_keepNames->isChecked())
            arguments.add(u"keep-names"_s, u"true"_s);
        for (const auto& topic : m_topics->text().split(separator, Qt::SkipEmptyParts))
            arguments.add(u"topic"_s, topic);
        const auto complete = check(m_operation, arguments);
        if (!complete)
            return showText({}, {shell::whatFailed(complete.error())});
        m_query->setQuery(m_operation.query, *complete);
        m_query->refresh();
    }

    void showText(const QString& text, const QStringList& notes) {
        m_text->setSyntax(wantsConnectors() ? widgets::Syntax::Json : widgets::Syntax::Plain);
        m_text->setText(text);
        m_notes->setText(notes.join(u' '));
        m_save->setEnabled(!text.isEmpty());
        m_copy->setEnabled(!text.isEmpty());
        setFooterText({});
    }

    void save() {
        const QPointer<GenerateDialog> alive(this);
        const QString path = QFileDialog::getSaveFileName(
            window(), tr("Save the configuration"), wantsConnectors() ? u"connectors.json"_s : u"mm2.properties"_s);
        if (!alive || path.isEmpty())
            return;
        models::task::run(
            this,
            [path, bytes = m_text->text().toUtf8()] {
                const auto written = models::writeFile(path, bytes);
                return written ? tr("Saved as %1.").arg(path)
                               : tr("%1 cannot be written: %2").arg(path, written.error().why);
            },
            [this](const QString& outcome) { setFooterText(outcome); });
    }

    const models::operations::Operation m_operation;
    models::changes::Poller* m_query;
    QTimer* m_typing;
    widgets::ChoiceBox* m_source;
    widgets::SegmentedChoice* m_format;
    QLineEdit* m_topics;
    QCheckBox* m_keepNames;
    widgets::CodeEditor* m_text;
    widgets::PlainLabel* m_notes;
    QAction* m_save = nullptr;
    QAction* m_copy = nullptr;
};

} // namespace

void openGenerateDialog(const ClusterChoices& sources, models::changes::ChangeService* cluster,
                        shell::PageContext& context, QWidget* parent) {
    new GenerateDialog(sources, cluster, context, parent);
}

} // namespace ui::mirrors
