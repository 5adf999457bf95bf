#include "models/changes/poller.h"
#include "ui/mirrors/dialogs.h"
#include "ui/shell/error_text.h"
#include "ui/widgets/dialog.h"
#include "ui/widgets/fields.h"
#include "ui/widgets/label.h"
#include "ui/widgets/plain_table_view.h"

#include <QCheckBox>
#include <QCoreApplication>
#include <QFormLayout>
#include <QVBoxLayout>

namespace ui::mirrors {

using namespace Qt::StringLiterals;

namespace {

class CompareDialog : public widgets::Dialog {
    Q_DECLARE_TR_FUNCTIONS(CompareDialog)
public:
    CompareDialog(const ClusterChoices& others, models::changes::ChangeService* cluster, QWidget* parent)
        : Dialog(tr("Compare clusters"),
                 tr("How %1 differs from another cluster in topics, settings, ACLs and schemas.")
                     .arg(cluster->clusterName()),
                 parent)
        , m_cluster(cluster)
        , m_query(new models::changes::Poller(cluster, {}, {}, this, {}))
        , m_other(new widgets::ChoiceBox(this))
        , m_sameNames(new QCheckBox(tr("Compare topics of the same name, not originals with their copies"), this))
        , m_summary(new widgets::PlainLabel({}, this)) {
        const models::PlainTable columns{{{u"part"_s, tr("Part")},
                                          {u"name"_s, tr("Name")},
                                          {u"what"_s, tr("Difference")},
                                          {u"here"_s, cluster->clusterName()},
                                          {u"other"_s, tr("Other cluster")}}};
        m_table = new widgets::PlainTableView(
            tr("Differences"), columns,
            {{u"part"_s, 90}, {u"name"_s, 150}, {u"what"_s, 180}, {u"here"_s, 160}, {u"other"_s, 160}}, u"what"_s,
            this);
        m_other->setAccessibleName(tr("Other cluster"));
        m_other->setChoices(others.names);
        m_other->setCurrentText(others.chosen);
        m_summary->setWordWrap(true);
        auto* form = widgets::formLayout();
        body()->addLayout(form);
        form->addRow(tr("Other cluster"), m_other);
        form->addRow(QString(), m_sameNames);
        body()->addWidget(m_summary);
        body()->addWidget(m_table, 1);
        addChoice(tr("Close"), theme::ButtonKind::Quiet, [this] { dismiss(); });
        addChoice(tr("Compare"), theme::ButtonKind::Primary, [this] { compare(); });
        connect(m_other, &QComboBox::currentIndexChanged, this, [this] { clear(); });
        connect(m_sameNames, &QCheckBox::toggled, this, [this] { clear(); });
        connect(m_query, &models::changes::Poller::answered, this, [this](const auto& answer) { showAnswer(answer); });
        connect(m_query, &models::changes::Poller::finished, this, [this] {
            if (const auto& error = m_query->error())
                m_table->setEmptyText(shell::whatFailed(*error));
        });
        setPanelSize({900, 600});
        clear();
        open();
    }

private:
    /// A result must not stay on screen beside choices that it was not made with.
    void clear() {
        m_query->release();
        m_table->setRows({});
        m_table->setEmptyText(tr("Choose a cluster and press Compare."));
        m_summary->hide();
    }

    void compare() {
        clear();
        models::operations::Arguments arguments;
        arguments.add(u"other"_s, m_other->currentText());
        if (m_sameNames->isChecked())
            arguments.add(u"same-names"_s, u"true"_s);
        m_table->setEmptyText(tr("Comparing with %1\u2026").arg(m_other->currentText()));
        m_query->setQuery(m_cluster->target().registry->find(u"mirror compare"_s)->query, arguments);
        m_query->refresh();
    }

    void showAnswer(const models::operations::Answer& answer) {
        models::PlainTable all;
        QStringList doubts;
        for (const auto& section : answer.sections) {
            for (const auto& row : section.table.rows)
                all.rows.append({section.id + row.key, QList<models::PlainCell>{{section.title}} + row.cells});
            if (section.certainty.kind == models::Certainty::Kind::Unknown)
                doubts.append(tr("%1 were not compared, because %2.").arg(section.title, section.certainty.reason));
            else if (!section.certainty.isExact())
                doubts.append(
                    tr("%1 were compared only in part, because %2.").arg(section.title, section.certainty.reason));
        }
        m_table->setRows(all);
        m_table->setEmptyText(answer.ok ? tr("No differences.") : tr("No differences in what could be compared."));
        const auto count = static_cast<int>(all.rows.size());
        const QStringList head = count > 0 ? QStringList{tr("%n difference(s).", nullptr, count)} : QStringList();
        m_summary->setText((head + doubts + answer.notes).join(u' '));
        m_summary->setVisible(!m_summary->text().isEmpty());
    }

    models::changes::ChangeService* m_cluster;
    models::changes::Poller* m_query;
    widgets::ChoiceBox* m_other;
    QCheckBox* m_sameNames;
    widgets::PlainLabel* m_summary;
    widgets::PlainTableView* m_table;
};

} // namespace

void openCompareDialog(const ClusterChoices& others, models::changes::ChangeService* cluster, QWidget* parent) {
    new CompareDialog(others, cluster, parent);
}

} // namespace ui::mirrors
