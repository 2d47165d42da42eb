comment on column quality.finding.rule is 'The key of the quality rule, such as members.noAddress.';
