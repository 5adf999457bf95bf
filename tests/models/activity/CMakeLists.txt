# Topics.


# Groups.
