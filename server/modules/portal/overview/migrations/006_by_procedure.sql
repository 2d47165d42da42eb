-- Cases are counted by procedure from now on, and reports where they are. What is on record is counted again after the start.
select platform.add_job('overview.countAgain', '{}'::json, 'overview.countAgain', 0) where exists (select from overview.own);
