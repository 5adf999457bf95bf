#include "ui/replay/copy_page.h"

#include "models/base/future_then.h"
#include "models/client/registry_settings.h"
#include "models/saved/place.h"
#include "ui/query/chosen_decoding.h"
#include "ui/replay/copy_source.h"
#include "ui/replay/masking_section.h"
#include "ui/replay/messages_section.h"
#include "ui/replay/schemas_section.h"
#include "ui/sending/edits_panel.h"
#include "ui/sending/form_parts.h"
#include "ui/widgets/button.h"
#include "ui/widgets/flow_layout.h"

#include <QBoxLayout>
#include <QCheckBox>
#include <QJsonDocument>
#include <QLineEdit>
#include <QScopedValueRollback>
#include <QTimer>

namespace ui::replay {

using namespace Qt::StringLiterals;
using models::replay::Edit;
using models::replay::Edits;
using models::replay::MessageFilter;
using models::replay::Order;

namespace {

const QString kCopyFormKey = u"copy/form"_s;

/// parseBound() would take a number for an offset, but a query takes it for a time.
models::replay::Bound timeBound(const QString& typed, const std::optional<qint64>& ms) {
    using models::replay::Bound;
    const auto bound = models::replay::parseBound(typed);
    return !ms ? Bound() : bound && bound->kind == Bound::Kind::Time ? *bound : Bound{Bound::Kind::Time, *ms};
}

QList<Edit> savedEdits(const QJsonObject& json) {
    const auto edits = Edits::fromJson(json[u"edits"].toString().toUtf8());
    return edits ? edits->list : QList<Edit>();
}

/// Edits are for one set of messages, and must never be applied to another.
bool hasSameMessages(const CopyForm& a, const CopyForm& b) {
    return a.source == b.source && a.query.topic() == b.query.topic() && a.selection == b.selection;
}

std::optional<shell::Location> savedPlace(const QJsonObject& json) {
    return shell::Location::fromText(json[u"place"].toString());
}

} // namespace

CopyPage::CopyPage(shell::PageContext& context, const sending::ReplayTools& tools, const QString& cluster,
                   QWidget* parent)
    : ReplayPage(context, tools, cluster, u"copy"_s, parent) {
    const auto section = [this](const QString& title, auto make) {
        auto* layout = addSection(title);
        auto* widget = make(layout->parentWidget());
        layout->addWidget(widget);
        return widget;
    };
    m_source = section(tr("Source"), [&tools](QWidget* owner) { return new CopySource(tools, owner); });
    makeTargetSection();
    m_messagesSection = addSection(tr("Preview"));
    m_messages = new MessagesSection(m_messagesSection->parentWidget());
    m_messagesSection->addWidget(m_messages);
    m_edits = section(tr("Changes"), [](QWidget* owner) { return new sending::EditsPanel(owner); });
    m_edits->setPreview([this]() -> std::optional<Order> {
        const auto order = sourceOrder(m_source->topics().value(0));
        return order ? std::optional(*order) : std::nullopt;
    });
    makeOptionSections();
    finishForm(m_source->rate());

    connect(m_source, &CopySource::edited, this, [this] {
        m_edits->refresh();
        edited();
    });
    connect(m_source, &CopySource::replaced, this, [this] {
        CopyForm fresh;
        m_source->store(fresh);
        load(fresh.forTarget(this->cluster()), {});
    });
    connect(m_schemas, &SchemasSection::edited, this, &CopyPage::edited);
    connect(m_partitioner, &sending::PartitionerField::edited, this, &CopyPage::edited);
    connect(m_masking, &MaskingSection::edited, this, [this] {
        m_edits->refresh();
        edited();
    });
    connect(m_edits, &sending::EditsPanel::changed, this, &CopyPage::edited);
    connect(this, &Page::locationChanged, this, [this] {
        if (!m_source->topics().isEmpty())
            this->context().setTabState(kCopyFormKey, saved().toVariantMap());
    });
}

void CopyPage::makeTargetSection() {
    auto* section = addSection(tr("Target"));
    QWidget* owner = section->parentWidget();
    m_targetBox = new sending::ClusterBox(tr("To cluster"), owner);
    m_topic = new sending::TargetTopicField(owner);
    auto* row = sending::controlRow();
    row->addWidget(m_targetBox);
    row->addWidget(m_topic, 1);
    m_keepTimestamps = new QCheckBox(tr("Keep timestamps"), owner);
    m_keepHeaders = new QCheckBox(tr("Keep headers"), owner);
    auto* kept = new widgets::FlowLayout(theme::kPad);
    kept->addWidget(m_keepTimestamps);
    kept->addWidget(m_keepHeaders);
    section->addLayout(row);
    section->addLayout(kept);
    for (auto* box : {m_keepTimestamps, m_keepHeaders})
        connect(box, &QCheckBox::toggled, this, &CopyPage::edited);
    connect(m_topic, &sending::TargetTopicField::edited, this, &CopyPage::edited);
    connect(m_targetBox, &QComboBox::activated, this, [this] { moveTo(m_targetBox->currentData().toString()); });
}

void CopyPage::makeOptionSections() {
    m_optionsFold = addSection(tr("Options"));
    auto* unfold = widgets::localAction(this, tr("Schemas, partitioner and masking"), [this] {
        m_wantsOptions = true;
        showOptionSections();
        m_schemas->setFocus();
    });
    m_optionsFold->addWidget(new widgets::Button(unfold, theme::ButtonKind::Normal, m_optionsFold->parentWidget()), 0,
                             Qt::AlignLeading);
    const auto option = [this](const QString& title, auto make) {
        auto* layout = m_optionSections.emplaceBack(addSection(title));
        auto* widget = make(layout->parentWidget());
        layout->addWidget(widget);
        return widget;
    };
    m_schemas = option(tr("Schemas"), [](QWidget* owner) { return new SchemasSection(owner); });
    m_partitioner = option(tr("Partitioner"), [](QWidget* owner) { return new sending::PartitionerField(owner); });
    m_masking = option(tr("Masking"), [](QWidget* owner) { return new MaskingSection(owner); });
}

void CopyPage::showOptionSections() {
    const bool isFolded = !m_wantsOptions && m_source->cluster() == cluster();
    for (const auto* section : std::as_const(m_optionSections))
        showSection(section, !isFolded);
    showSection(m_optionsFold, isFolded);
}

void CopyPage::open(const shell::Location& place) {
    const bool hasForm = !m_source->topics().isEmpty();
    // A sub-tab comes without a view, and must not replace the form.
    if (hasForm && (place.view.isEmpty() || place == location()))
        return;
    const auto kept = QJsonObject::fromVariantMap(context().tabState(kCopyFormKey).toMap());
    const auto keptPlace = savedPlace(kept);
    if (place.view.isEmpty() && keptPlace && keptPlace->cluster == cluster())
        return load(CopyForm::fromLocation(*keptPlace), savedEdits(kept));
    CopyForm wanted = CopyForm::fromLocation(place);
    // Messages that were found in a topic are most often meant for its own consumers.
    const auto selection = tools().selections != nullptr ? tools().selections->find(wanted.selection) : std::nullopt;
    if (selection && !place.view.contains(u"source"_s))
        wanted.targetTopic = selection->topic;
    const bool continues =
        keptPlace && place.view.contains(u"source"_s) && hasSameMessages(wanted, CopyForm::fromLocation(*keptPlace));
    load(wanted, continues ? savedEdits(kept) : QList<Edit>());
    if (place.view.value(u"target"_s) != u"other")
        return;
    auto others = tools().clusters();
    others.removeIf([this](const sending::ClusterChoice& each) {
        const auto* target = each.local && each.key != cluster() ? tools().endpoint(each.key).session : nullptr;
        return target == nullptr || target->isProtected();
    });
    std::ranges::stable_sort(others, {}, &sending::ClusterChoice::stopped);
    if (!others.isEmpty()) // The window is still busy opening this place.
        QTimer::singleShot(0, this, [this, key = others.first().key] { moveTo(key); });
}

void CopyPage::moveTo(const QString& target) {
    if (target == cluster())
        return;
    if (tools().connectTo)
        tools().connectTo(target);
    context().go(form().forTarget(target).toLocation(target));
}

CopyForm CopyPage::form() const {
    CopyForm form;
    m_source->store(form);
    form.targetTopic = m_topic->topic();
    auto& options = form.order.options;
    options.createTopic = m_topic->isCreationAsked();
    options.keepTimestamps = m_keepTimestamps->isChecked();
    options.keepHeaders = m_keepHeaders->isChecked();
    options.schemaIds = m_schemas->choice();
    m_partitioner->applyTo(form.order);
    form.masks = m_masking->masks();
    return form;
}

void CopyPage::load(const CopyForm& form, const QList<Edit>& edits) {
    {
        const QScopedValueRollback loading(m_loading, true);
        m_source->load(form);
        m_topic->setTopic(form.targetTopic);
        const auto& options = form.order.options;
        m_topic->setCreationAsked(options.createTopic);
        m_keepTimestamps->setChecked(options.keepTimestamps);
        m_keepHeaders->setChecked(options.keepHeaders);
        m_schemas->setChoice(options.schemaIds);
        m_partitioner->load(form.order);
        m_masking->load(form.masks);
        m_edits->setEdits(edits);
        m_wantsOptions = options.schemaIds != models::replay::SchemaIds::Check || !m_partitioner->choice().isEmpty() ||
                         !form.masks.isEmpty();
    }
    showPlanned({});
    edited();
    emit headerChanged();
}

void CopyPage::edited() {
    if (!m_loading)
        formEdited();
}

QJsonObject CopyPage::saved() const {
    Edits edits;
    edits.list = m_edits->edits();
    return {{u"place"_s, location().withoutSearch().toText()}, {u"edits"_s, QString::fromUtf8(edits.toJson())}};
}

shell::Location CopyPage::placeToSave() const {
    shell::Location place = location();
    place.view.insert(models::saved::contentOf({.edits = m_edits->edits()}));
    return place;
}

void CopyPage::openSaved(const shell::Location& place) {
    load(CopyForm::fromLocation(place), models::saved::editsOf(place.view));
}

std::expected<Order, QString> CopyPage::readingOrder(const QString& topic) const {
    if (const QString problem = m_source->problem(); !problem.isEmpty())
        return std::unexpected(problem);
    const CopyForm wanted = form();
    const sending::Endpoint from = tools().endpoint(wanted.source);
    Order order;
    order.source = from.session->config().client;
    order.sourceTopic = topic;
    if (from.masks != nullptr)
        order.sourceMasks = from.masks->current();
    auto& options = order.options;
    if (const auto& selection = m_source->selection()) {
        order.ranges = selection->ranges;
        order.chosen = true;
    } else {
        const auto& query = wanted.query;
        const auto times = query.times().value_or(models::TimeRange());
        order.from = timeBound(query.since, times.fromMs);
        order.until = timeBound(query.until, times.untilMs);
        options.partitions = query.partitions;
        const auto ids = query.ids();
        if (!ids)
            return std::unexpected(ids.error().why);
        options.filter = {query.isList() ? MessageFilter::Kind::List : query.kind,
                          query.isList() ? ids->join(u'\n') : query.text,
                          query.ignoresCase() ? query.letterCase : models::search::LetterCase::Exact};
    }
    options.distinct = wanted.order.options.distinct;
    for (const auto& text : wanted.masks) {
        const auto rule = models::masking::parseRule(u"*"_s, text);
        if (!rule)
            return std::unexpected(tr("Masking: %1").arg(rule.error().toString()));
        options.masks.append(*rule);
    }
    // The topic is read as the page Messages reads it.
    const shell::Location messages{wanted.source, u"messages"_s, {}, {}};
    std::tie(options.key, options.value) = query::chosenDecoders(context(), wanted.source, topic);
    if (from.session->config().local)
        options.registry = context().state(messages, u"registry"_s).toString();
    return order;
}

std::expected<Order, QString> CopyPage::sourceOrder(const QString& topic) const {
    Order order = TRY(readingOrder(topic));
    const auto& options = order.options;
    if (const QString problem = m_edits->problem(); !problem.isEmpty())
        return std::unexpected(problem);
    Edits edits;
    edits.list = m_edits->edits();
    if (!edits.list.isEmpty()) {
        edits.key = options.key;
        edits.value = options.value;
        edits.registry = options.registry;
    }
    if (!edits.isEmpty())
        order.edits = std::make_shared<const Edits>(edits);
    return order;
}

std::expected<models::replay::SendMessages, QString> CopyPage::change() const {
    QStringList topics = m_source->topics();
    topics.sort(); // As the command line has them, so that either can continue the other's copy.
    const bool several = topics.size() > 1;
    QList<Order> orders;
    for (const auto& topic : topics.isEmpty() ? QStringList(QString()) : topics) {
        Order order = TRY(sourceOrder(topic));
        order.targetTopic = several ? topic : m_topic->topic();
        order.options.allTopics = several ? topics : QStringList();
        order.options.keepTimestamps = m_keepTimestamps->isChecked();
        order.options.keepHeaders = m_keepHeaders->isChecked();
        order.options.createTopic = m_topic->createsTopic();
        order.options.schemaIds = m_schemas->choice();
        m_partitioner->applyTo(order);
        orders << order;
    }
    if (several && m_source->cluster() == cluster())
        return std::unexpected(tr("Several topics can only be copied to another cluster. Choose one as the target."));
    if (orders.first().targetTopic.isEmpty())
        return std::unexpected(tr("Enter the target topic, or choose another cluster."));
    const auto& from = tools().endpoint(m_source->cluster()).changes->target();
    return models::replay::SendMessages{orders.first(), nullptr, from.info(), from.backends(), orders.mid(1)};
}

QString CopyPage::followClusters() {
    const bool isWithin = m_source->cluster() == cluster();
    const auto& topics = m_source->topics();
    const sending::Endpoint from = tools().endpoint(m_source->cluster()), to = target();
    m_source->follow(isWithin);
    m_targetBox->setClusters(tools().clusters(), cluster());
    if (to.session != nullptr)
        m_topic->follow(*to.session, topics.size() > 1 ? topics : QStringList());

    QStringList state{m_source->problem(), QString::number(to.isConnected()), QString::number(m_topic->isMissing())};
    QList<models::masking::Rule> rules;
    if (from.masks != nullptr)
        for (const auto& topic : topics)
            for (const auto& rule : from.masks->current().rulesFor(topic))
                if (const QString text = models::masking::toText(rule); !state.contains(text)) {
                    rules << rule;
                    state << text;
                }
    m_masking->setSource(from.masks, isWithin ? QList<models::masking::Rule>() : rules);
    for (const auto* session : {from.session, to.session})
        if (session != nullptr)
            state << session->config().client.bootstrapServers
                  << models::client::registryOf(session->config().client).url;
    showOptionSections();
    loadFields();
    showMessages();
    return state.join(u'\n');
}

void CopyPage::showMessages() {
    Order order = readingOrder(m_source->topics().value(0)).value_or(Order());
    if (!order.chosen && !order.sourceTopic.isEmpty())
        order.ranges = m_planned;
    m_messages->follow(order);
    showSection(m_messagesSection, !order.ranges.isEmpty());
}

void CopyPage::loadFields() {
    const QString wanted = m_source->cluster() + u'\n' + m_source->topics().value(0);
    if (wanted == m_fieldsOf || !isVisible())
        return;
    const auto offer = [this](const QStringList& fields) {
        m_source->setFields(fields);
        m_masking->setFields(fields);
        m_edits->setFields(fields);
    };
    auto order = sourceOrder(m_source->topics().value(0));
    if (!order)
        return;
    m_fieldsOf = wanted;
    offer({});
    Edits reading; // Only how the messages are read matters here.
    reading.key = order->options.key;
    reading.value = order->options.value;
    reading.registry = order->options.registry;
    order->edits = std::make_shared<const Edits>(reading);
    order->options.filter = {};
    order->options.distinct.clear();
    order->options.masks.clear();
    order->from = order->until = {};
    models::task::then(models::replay::previewOf(*order), this,
                       [this, wanted, offer](const models::Result<models::replay::EditPreview>& preview) {
                           if (preview && wanted == m_fieldsOf)
                               offer(preview->fields);
                       });
}

void CopyPage::showPlanned(const QList<models::replay::Prepared>& parts) {
    m_schemas->showPlanned(parts);
    m_partitioner->showPlanned(parts);
    m_masking->showPlanned(parts);
    const bool isDecided = !parts.isEmpty() && !parts.first().order.needsSelection &&
                           parts.first().order.sourceTopic == m_source->topics().value(0);
    m_planned =
        isDecided ? leftOf(parts.first().order.ranges, parts.first().positions) : QList<models::replay::Range>();
    showMessages();
    if (!parts.isEmpty()) // The source's rules are known by now, and decide what may be saved.
        emit locationChanged();
}

shell::PageHeader CopyPage::header() const {
    auto header = ReplayPage::header();
    header.quiet = header.actions;
    return header;
}

shell::Location CopyPage::location() const {
    return form().toLocation(cluster());
}

QWidget* CopyPage::firstFocus() {
    if (m_source->topics().isEmpty())
        return m_source;
    m_topic->findChild<QLineEdit*>()->selectAll(); // Typing replaces the topic that is proposed.
    return m_topic;
}

QString CopyPage::tabTitle() const {
    return m_source->topics().isEmpty() ? tr("Send again") : tr("Send again from %1").arg(m_source->topics().first());
}

} // namespace ui::replay
