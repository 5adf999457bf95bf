#include "ui/access/rule_dialog.h"

#include "models/access/acl_admission.h"
#include "models/access/alter_acls.h"
#include "ui/access/pattern_field.h"
#include "ui/access/prefix_field.h"
#include "ui/widgets/fields.h"
#include "ui/widgets/flow_layout.h"
#include "ui/widgets/label.h"

#include <QCheckBox>
#include <QComboBox>
#include <QFormLayout>
#include <QLineEdit>
#include <QStringListModel>

namespace ui::access {

using models::client::AclOperation;
using models::client::AclPermission;
using models::client::AclResource;
using models::client::AclRule;

namespace {
constexpr int kSummaryMax = 4;
} // namespace

RuleDialog::RuleDialog(const Facts& facts, const std::optional<AclRule>& edited, const AclRule& start, QWidget* near)
    : Dialog(edited ? tr("Edit ACL") : tr("Add ACL"),
             edited ? models::access::sentenceOf(*edited) : tr("On %1.").arg(facts.cluster), near)
    , m_facts(facts)
    , m_edited(edited) {
    makeForm();
    m_summary = new widgets::PlainLabel({}, this, theme::Face::Small, theme::Ink::Secondary);
    m_summary->setWordWrap(true);
    body()->addWidget(m_summary);
    m_problem = new widgets::PlainLabel({}, this, theme::Face::Small, theme::Ink::Bad);
    m_problem->setWordWrap(true);
    body()->addWidget(m_problem);
    body()->addStretch(1);
    setPanelSize({620, 560});
    addChoice(tr("Cancel"), theme::ButtonKind::Quiet, [this] { dismiss(); });
    m_do = addChoice(tr("Show the plan"), theme::ButtonKind::Primary, [this] {
        const auto rules = wanted();
        if (!problem(rules).isEmpty())
            return;
        models::access::AlterAcls change{rules, {}};
        if (m_edited) // The plan keeps it if it is among the new ones.
            change.remove.append(*m_edited);
        emit requested(change);
    });
    fill(edited.value_or(start));
    resourceChanged();
}

void RuleDialog::makeForm() {
    m_form = widgets::formLayout();
    m_principal = new QLineEdit(this);
    m_principal->setAccessibleName(tr("Principal"));
    m_principal->setPlaceholderText(tr("User:name, or User:* for everyone"));
    widgets::setMono(m_principal);
    offerChoices(m_principal)->setStringList(m_facts.principals);
    m_form->addRow(tr("Principal"), m_principal);
    m_permission = new widgets::SegmentedChoice({tr("Allow"), tr("Deny")}, this);
    m_permission->setAccessibleName(tr("Allow or deny"));
    m_form->addRow(tr("Permission"), m_permission);
    m_resource = new QComboBox(this);
    m_resource->setAccessibleName(tr("Resource"));
    for (const auto resource : models::access::resourceTypes())
        m_resource->addItem(models::access::nameOf(resource), static_cast<int>(resource));
    m_form->addRow(tr("Resource"), m_resource);
    m_name = new PatternField(tr("Name of the resource"), tr("orders"), this);
    m_form->addRow(tr("Name"), m_name);
    m_operations = new QWidget(this);
    m_operations->setLayout(new widgets::FlowLayout(12));
    m_form->addRow(tr("Operations"), m_operations);
    m_host = new QLineEdit(this);
    m_host->setAccessibleName(tr("Host"));
    m_host->setPlaceholderText(tr("any, or an address like 10.1.2.3"));
    widgets::setMono(m_host);
    m_form->addRow(tr("From host"), m_host);
    body()->addLayout(m_form);
    connect(m_resource, &QComboBox::currentIndexChanged, this, [this] {
        makeOperations();
        resourceChanged();
    });
    for (auto* field : {m_principal, m_host})
        connect(field, &QLineEdit::textChanged, this, [this] { check(); });
    connect(m_name, &PatternField::changed, this, [this] { check(); });
    connect(m_permission, &widgets::SegmentedChoice::chosen, this, [this] { check(); });
    makeOperations();
}

void RuleDialog::makeOperations() {
    for (const auto& [operation, box] : m_checks)
        delete box;
    m_checks.clear();
    auto operations = models::access::operationsOf(static_cast<AclResource>(m_resource->currentData().toInt()));
    operations.append(AclOperation::All);
    for (const auto operation : operations) {
        auto* box = new QCheckBox(models::access::nameOf(operation), m_operations);
        m_operations->layout()->addWidget(box);
        box->show();
        connect(box, &QCheckBox::toggled, this, [this] { check(); });
        m_checks.append({operation, box});
    }
    m_operations->updateGeometry();
}

void RuleDialog::fill(const AclRule& rule) {
    m_principal->setText(rule.principal);
    m_principal->setCursorPosition(0);
    m_permission->setCurrent(rule.permission == AclPermission::Deny ? 1 : 0);
    m_resource->setCurrentIndex(std::max(0, m_resource->findData(static_cast<int>(rule.resource))));
    m_name->setPattern({rule.name, rule.pattern});
    m_host->setText(rule.host == models::access::kWildcard ? QString() : rule.host);
    for (const auto& [operation, box] : m_checks)
        box->setChecked(operation == rule.operation);
}

void RuleDialog::resourceChanged() {
    const auto resource = static_cast<AclResource>(m_resource->currentData().toInt());
    m_form->setRowVisible(m_name, resource != AclResource::Cluster);
    m_name->setChoices(resource == AclResource::Topic   ? m_facts.known.topics
                       : resource == AclResource::Group ? m_facts.known.groups
                                                        : QStringList());
    check();
}

QString RuleDialog::host() const { return m_host->text().trimmed().isEmpty() ? models::access::kWildcard : m_host->text().trimmed(); }

QList<AclRule> RuleDialog::wanted() const {
    const QString principal = models::access::principalOf(m_principal->text());
    const auto resource = static_cast<AclResource>(m_resource->currentData().toInt());
    const auto pattern = resource == AclResource::Cluster ? models::access::Pattern{models::access::kClusterName, models::client::AclPattern::Literal} : m_name->pattern();
    QList<AclRule> rules;
    for (const auto& [operation, box] : m_checks)
        if (box->isChecked())
            rules.append({resource, pattern.name, pattern.kind, principal, host(), operation,
                          m_permission->current() == 1 ? AclPermission::Deny : AclPermission::Allow});
    return rules;
}

QString RuleDialog::problem(const QList<AclRule>& rules) const {
    if (models::access::principalOf(m_principal->text()).isEmpty())
        return tr("Enter a principal. User:* means everyone.");
    if (rules.isEmpty())
        return tr("Choose at least one operation.");
    int fresh = 0;
    bool keepsEdited = false;
    for (const auto& rule : rules) {
        if (rule.name.isEmpty())
            return tr("Enter a name, or choose “all names”.");
        const auto stored = models::access::admitted(rule, m_facts.dialect);
        if (!stored)
            return tr("This ACL cannot work: %1.").arg(stored.error().why);
        fresh += m_facts.rules.contains(*stored) ? 0 : 1;
        keepsEdited = keepsEdited || m_edited == *stored;
    }
    if (fresh == 0 && (!m_edited || keepsEdited))
        return m_edited ? tr("No change.") : tr("This ACL already exists.");
    return {};
}

void RuleDialog::check() {
    const auto rules = wanted();
    const QString wrong = problem(rules);
    QStringList sentences;
    for (const auto& rule : rules) {
        if (sentences.size() == kSummaryMax && rules.size() > kSummaryMax + 1) {
            sentences.append(tr("and %n more", nullptr, static_cast<int>(rules.size()) - kSummaryMax));
            break;
        }
        sentences.append(models::access::sentenceOf(models::access::admitted(rule, m_facts.dialect).value_or(rule)));
    }
    m_summary->setText(wrong.isEmpty() ? sentences.join(u'\n') : QString());
    // Before anything was written it is a hint of what comes first, not a complaint.
    const bool atRest = m_principal->text().isEmpty() && !m_principal->isModified();
    m_problem->setInk(atRest ? theme::Ink::Secondary : theme::Ink::Bad);
    m_problem->setText(wrong);
    m_do->setEnabled(wrong.isEmpty());
}

} // namespace ui::access
