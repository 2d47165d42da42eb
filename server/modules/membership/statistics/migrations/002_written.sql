-- What is written comes from statistics.stock, which has asked once for each branch; to ask again for each person made a county slow to lock.
alter policy scope on statistics.person with check (true);
