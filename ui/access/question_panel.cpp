#include "ui/access/question_panel.h"

#include "models/access/acl_admission.h"
#include "models/access/acl_doubts.h"
#include "models/access/sentences.h"
#include "models/access/who_may.h"
#include "ui/access/prefix_field.h"
#include "ui/access/verdict_strip.h"
#include "ui/widgets/label.h"

#include <QComboBox>
#include <QSignalBlocker>

namespace ui::access {

using models::access::Question;
using models::client::AclResource;

namespace {

QString article(AclResource resource) {
    switch (resource) {
    case AclResource::Topic: return QuestionPanel::tr("to a topic");
    case AclResource::Group: return QuestionPanel::tr("to a group");
    case AclResource::Cluster: return QuestionPanel::tr("to the cluster");
    case AclResource::TransactionalId:
        return QuestionPanel::tr("to a transactional ID");
    case AclResource::DelegationToken: return QuestionPanel::tr("to a delegation token");
    case AclResource::User: return QuestionPanel::tr("to a user");
    case AclResource::Unknown:
    case AclResource::Any: break;
    }
    return {};
}

/// An address or a subnet as Kafka writes it, or an empty text for any host.
models::Result<QString> askedHost(const QString& typed) {
    const QString host = typed.trimmed();
    if (host.isEmpty() || host == models::access::kWildcard)
        return QString();
    return models::access::admittedHost(host, {.honorsSubnets = true});
}

} // namespace

QuestionPanel::QuestionPanel(QWidget* parent)
    : Card(tr("Check access"), {}, parent) {
    auto* row = new QHBoxLayout;
    row->setSpacing(theme::kGap);
    m_principal = new PrefixField(tr("As"), tr("Principal"), this);
    m_principal->setPlaceholderText(tr("User:name"));
    m_host = new PrefixField(tr("from"), tr("Host"), this);
    m_host->setPlaceholderText(tr("any host"));
    m_resource = new QComboBox(this);
    m_resource->setAccessibleName(tr("Resource type"));
    for (const auto resource : models::access::resourceTypes())
        m_resource->addItem(article(resource), static_cast<int>(resource));
    m_resource->setSizePolicy(QSizePolicy::Maximum, QSizePolicy::Fixed);
    m_name = new PrefixField(tr("named"), tr("Name of the resource"), this);
    row->addWidget(m_principal, 3);
    row->addWidget(m_host, 2);
    row->addWidget(m_resource);
    row->addWidget(m_name, 4);
    body()->addLayout(row);
    m_strip = new VerdictStrip(this);
    body()->addWidget(m_strip);
    m_sentence = new widgets::PlainLabel({}, this);
    m_sentence->setWordWrap(true);
    body()->addWidget(m_sentence);
    m_groupNote = new widgets::PlainLabel({}, this);
    m_groupNote->setWordWrap(true);
    body()->addWidget(m_groupNote);
    m_reservation = new widgets::PlainLabel(models::access::reservation(m_superUsers), this, theme::Face::Small,
                                            theme::Ink::Secondary);
    m_reservation->setWordWrap(true);
    body()->addWidget(m_reservation);
    const auto typed = [this] {
        reevaluate();
        emit asked();
    };
    for (auto* field : {m_principal, m_host, m_name})
        connect(field, &QLineEdit::textChanged, this, typed);
    connect(m_resource, &QComboBox::currentIndexChanged, this, [this, typed] {
        resourceChanged();
        typed();
    });
    connect(m_strip, &VerdictStrip::chosen, this, [this] {
        tell();
        emit looked();
    });
    reevaluate();
}

void QuestionPanel::setRules(const models::access::Evaluator& evaluator, const models::access::KnownNames& known) {
    m_evaluator = evaluator;
    m_known = known;
    QStringList principals = evaluator.principals() + known.principals;
    principals.removeAll(models::access::kAnyUser);
    principals.removeDuplicates();
    principals.sort();
    m_principal->setChoices(principals);
    QStringList hosts;
    for (const auto& rule : evaluator.rules())
        if (rule.host != models::access::kWildcard && !hosts.contains(rule.host) && hosts.size() < 200)
            hosts.append(rule.host);
    m_host->setChoices(hosts);
    resourceChanged();
    reevaluate();
}

void QuestionPanel::setSuperUsers(const std::optional<QStringList>& principals) {
    m_superUsers = principals;
    m_reservation->setText(models::access::reservation(principals));
    tell();
}

void QuestionPanel::resourceChanged() {
    const auto resource = static_cast<AclResource>(m_resource->currentData().toInt());
    m_name->setChoices(resource == AclResource::Topic ? m_known.topics : resource == AclResource::Group ? m_known.groups : QStringList());
    m_name->setEnabled(resource != AclResource::Cluster);
}

void QuestionPanel::setQuestion(const Question& question) {
    const QSignalBlocker a(m_principal), b(m_host), c(m_resource), d(m_name);
    m_principal->setText(question.principal);
    m_host->setText(question.host);
    m_resource->setCurrentIndex(std::max(0, m_resource->findData(static_cast<int>(question.resource))));
    m_name->setText(question.resource == AclResource::Cluster ? QString() : question.name);
    for (auto* field : {m_principal, m_host, m_name})
        field->setCursorPosition(0); // a long name shows its beginning
    resourceChanged();
    reevaluate();
}

Question QuestionPanel::question() const {
    Question question;
    question.principal = models::access::clientPrincipal(m_principal->text());
    question.host = askedHost(m_host->text()).value_or(m_host->text().trimmed());
    question.resource = static_cast<AclResource>(m_resource->currentData().toInt());
    question.name = question.resource == AclResource::Cluster ? models::access::kClusterName : m_name->text();
    return question;
}

bool QuestionPanel::isAsked() const { return !question().principal.isEmpty() && !question().name.isEmpty(); }

bool QuestionPanel::isBegun() const { return !question().principal.isEmpty() || !question().name.isEmpty(); }

models::client::AclOperation QuestionPanel::operation() const {
    const auto* decision = m_strip->current();
    return isAsked() && decision ? decision->operation : models::client::AclOperation::Unknown;
}

void QuestionPanel::setOperation(models::client::AclOperation operation) { m_strip->setCurrent(operation); }

QList<int> QuestionPanel::relatedRules() const {
    return rulesAbout(m_evaluator, question(), m_names);
}

QString QuestionPanel::answer() const { return m_sentence->text(); }

void QuestionPanel::focusQuestion() { m_principal->setFocus(Qt::ShortcutFocusReason); }

void QuestionPanel::reevaluate() {
    const Question asked = question();
    m_names = namesAskedAbout(m_evaluator, asked, m_known.of(asked.resource));
    m_decisions.clear();
    if (isAsked() && askedHost(asked.host))
        for (const auto operation : models::access::operationsOf(asked.resource))
            m_decisions.append(leastAccessTo(m_evaluator, asked, m_names, operation).decision);
    m_strip->setVisible(!m_decisions.isEmpty());
    m_reservation->setVisible(!question().name.isEmpty());
    m_strip->show(m_decisions);
    tell();
}

void QuestionPanel::tell() {
    const auto* decision = m_strip->current();
    const auto asked = question();
    const bool isSuperUser = m_superUsers && m_superUsers->contains(asked.principal);
    const auto host = askedHost(asked.host);
    const auto note = isAsked() && host && !isSuperUser ? groupNote(m_evaluator, asked) : models::access::GroupNote();
    m_groupNote->setText(note.text);
    m_groupNote->setInk(note.isWarning ? theme::Ink::Warn : theme::Ink::Secondary);
    m_groupNote->setVisible(!note.text.isEmpty());
    m_sentence->setInk(asked.name.isEmpty() ? theme::Ink::Secondary : theme::Ink::Primary);
    if (asked.name.isEmpty())
        m_sentence->setText(tr("Enter a name or a pattern such as orders.* to see who may use it."));
    else if (!host)
        m_sentence->setText(tr("Check the host: %1.").arg(host.error().why));
    else if (!isAsked() || decision == nullptr)
        m_sentence->setText(whoMay(m_evaluator, asked, m_names));
    else if (isSuperUser)
        m_sentence->setText(
            tr("%1 is a super user and is allowed to do everything. The results above reflect only the ACLs.")
                .arg(models::access::shown(asked.principal)));
    else
        m_sentence->setText(whetherMay(m_evaluator, asked, m_names, decision->operation));
}

} // namespace ui::access
