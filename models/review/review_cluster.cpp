#include "models/review/review_cluster.h"

#include "models/review/read_facts.h"
#include "models/review/review_log.h"
#include "models/review/text.h"
#include "models/store/database.h"

namespace models::review {

Result<Review> reviewCluster(operations::Context& context) {
    const auto facts = TRY(readFacts(context));
    auto fresh = review(facts);
    const auto database = context.backend<store::Database>();
    auto recorded = database ? record(**database, context.cluster().key, fresh) : std::unexpected(database.error());
    if (recorded)
        return recorded;
    // A review is still of use where the profile cannot be written, but all its findings then count as open.
    fresh.gaps.append({{},
                       Text::tr("which findings are accepted"),
                       Text::tr("the profile cannot be used (%1)").arg(recorded.error().why)});
    return fresh;
}

} // namespace models::review
